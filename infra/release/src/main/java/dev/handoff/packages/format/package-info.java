/** Writes .deb, .rpm and .tar.gz files. The same input always gives the same bytes. */
@NullMarked
package dev.handoff.packages.format;

import org.jspecify.annotations.NullMarked;

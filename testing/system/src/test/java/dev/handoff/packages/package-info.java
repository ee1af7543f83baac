/** Tests of the built packages. */
@NullMarked
package dev.handoff.packages;

import org.jspecify.annotations.NullMarked;

@NullMarked
package dev.handoff.importer;

import org.jspecify.annotations.NullMarked;

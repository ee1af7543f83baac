/** Tests of this package that need tools or root. */
@NullMarked
package dev.handoff.beacon.check;

import org.jspecify.annotations.NullMarked;

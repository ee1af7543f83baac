/** Tests of this package that need tools or root. */
@NullMarked
package dev.handoff.beacon.transport;

import org.jspecify.annotations.NullMarked;

@NullMarked
package dev.handoff.placement;

import org.jspecify.annotations.NullMarked;

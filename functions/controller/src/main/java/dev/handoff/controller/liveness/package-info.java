/** Decides which nodes are alive. Pure. */
@NullMarked
package dev.handoff.controller.liveness;

import org.jspecify.annotations.NullMarked;

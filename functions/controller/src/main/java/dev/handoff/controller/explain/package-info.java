/** Explains why a group is on its node and not on another, and what would move it. Pure. */
@NullMarked
package dev.handoff.controller.explain;

import org.jspecify.annotations.NullMarked;

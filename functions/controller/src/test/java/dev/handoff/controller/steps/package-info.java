/** Tests of the choice of a group's next step. */
@NullMarked
package dev.handoff.controller.steps;

import org.jspecify.annotations.NullMarked;

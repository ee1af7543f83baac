/** Conditions that need a person: finds them, and alerts when they last. Pure. */
@NullMarked
package dev.handoff.controller.warning;

import org.jspecify.annotations.NullMarked;

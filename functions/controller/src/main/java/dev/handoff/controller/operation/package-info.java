/** Operators' commands, and their changes to the record. Pure. */
@NullMarked
package dev.handoff.controller.operation;

import org.jspecify.annotations.NullMarked;

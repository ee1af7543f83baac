/** Operator commands, shared by the shell, a scenario's run step and the lab prompt. */
@NullMarked
package dev.handoff.ui.operator;

import org.jspecify.annotations.NullMarked;

/** {@code handoff lab}. */
@NullMarked
package dev.handoff.lab.command;

import org.jspecify.annotations.NullMarked;

/** Exit codes and options that all commands share. */
@NullMarked
package dev.handoff.cli;

import org.jspecify.annotations.NullMarked;

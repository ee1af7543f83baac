/** Exit codes and options that all commands share. */
@NullMarked
package dev.handoff.ui;

import org.jspecify.annotations.NullMarked;

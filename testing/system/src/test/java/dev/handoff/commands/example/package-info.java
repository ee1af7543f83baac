/** Runs the example systems as an operator would. */
@NullMarked
package dev.handoff.commands.example;

import org.jspecify.annotations.NullMarked;

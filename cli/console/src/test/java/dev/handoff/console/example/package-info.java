/** Runs the example systems as an operator would. */
@NullMarked
package dev.handoff.console.example;

import org.jspecify.annotations.NullMarked;

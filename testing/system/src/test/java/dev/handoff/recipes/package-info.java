/**
 * Runs the recipes in {@code infra/examples} on the test bed, and measures the effect of faults on
 * clients. {@link dev.handoff.recipes.RecipeTable} is the entry point, and {@link
 * dev.handoff.recipes.Trial} runs one event.
 */
@NullMarked
package dev.handoff.recipes;

import org.jspecify.annotations.NullMarked;

/**
 * Plays the recipes of {@code infra/examples} on the test bed, and measures what their clients get.
 * {@link dev.handoff.recipes.RecipeTable} is the command, and {@link dev.handoff.recipes.Trial}
 * plays one event.
 */
@NullMarked
package dev.handoff.recipes;

import org.jspecify.annotations.NullMarked;

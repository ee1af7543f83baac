package dev.handoff.recipes;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;

/** A recipe and those of its events that {@link RecipeTable} measures. */
record Selection(Recipe recipe, List<Event> events) {

  /** Returns the selection for {@code RECIPE} or {@code RECIPE:EVENT,EVENT}. */
  static Selection parse(String argument) {
    String[] parts = argument.split(":", 2);
    Recipe recipe = findByName(parts[0], List.of(Recipe.values()));
    return new Selection(
        recipe,
        parts.length == 1
            ? recipe.events()
            : Stream.of(parts[1].split(",", -1))
                .map(name -> findByName(name, recipe.events()))
                .toList());
  }

  private static <T> T findByName(String name, List<T> choices) {
    return choices.stream()
        .filter(choice -> choice.toString().equals(name))
        .findFirst()
        .orElseThrow(
            () -> new TypeConversionException("'%s' is not one of %s".formatted(name, choices)));
  }
}

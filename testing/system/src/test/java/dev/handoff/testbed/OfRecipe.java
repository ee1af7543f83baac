package dev.handoff.testbed;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks the class that runs a recipe of the manual on the test bed. The weekly workflow and a
 * release run all such classes on Debian 12 and on Debian 13.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("recipe")
public @interface OfRecipe {
  /** Returns the name of the recipe's page in {@code docs/recipes}, without its extension. */
  String value();
}

package dev.handoff.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Declares the tools that a test needs, and leaves it to the full level. There a missing tool fails
 * the test with the command that installs it. This is the only way for a test to ask for a tool.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("full")
@ExtendWith(ToolCheck.class)
public @interface Requires {
  /** Returns the tools, all of which must be present. */
  Tool[] value();
}

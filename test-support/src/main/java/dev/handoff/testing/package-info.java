/**
 * The two levels of tests. {@code ./mvnw verify} runs each test that has neither {@link
 * dev.handoff.testing.Slow} nor {@link dev.handoff.testing.Requires}, and {@code -Pfull} runs all.
 */
@NullMarked
package dev.handoff.testing;

import org.jspecify.annotations.NullMarked;

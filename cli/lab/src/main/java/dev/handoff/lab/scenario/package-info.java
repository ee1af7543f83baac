/**
 * Reads and runs lab scenarios, which are scripts of faults, commands and expected results. Reports
 * the results as text or JSON lines.
 *
 * <p>Start reading at {@code ScenarioPlayer}.
 */
@NullMarked
package dev.handoff.lab.scenario;

import org.jspecify.annotations.NullMarked;

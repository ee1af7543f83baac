/** Reads and runs scenarios, and reports them as text or JSON lines. */
@NullMarked
package dev.handoff.lab.scenario;

import org.jspecify.annotations.NullMarked;

/** Parses and formats the expressions of location rules ({@link dev.handoff.events.spec.Rule}). */
@NullMarked
package dev.handoff.events.rule;

import org.jspecify.annotations.NullMarked;

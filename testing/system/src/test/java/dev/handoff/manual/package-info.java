/**
 * Identifies the excerpts of the manual that slow tests execute. A fast test checks that the
 * excerpts still exist.
 */
@org.jspecify.annotations.NullMarked
package dev.handoff.manual;

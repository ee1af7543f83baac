/** The parts of the manual that slow tests follow, and a quick test that they still exist. */
@org.jspecify.annotations.NullMarked
package dev.handoff.manual;

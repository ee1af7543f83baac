/** The interactive lab: a prompt, a live panel and an event log. */
@NullMarked
package dev.handoff.lab.screen;

import org.jspecify.annotations.NullMarked;

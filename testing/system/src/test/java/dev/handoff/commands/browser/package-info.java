/** Drives a real browser for tests of the web pages. */
@NullMarked
package dev.handoff.commands.browser;

import org.jspecify.annotations.NullMarked;

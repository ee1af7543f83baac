/**
 * An acceptance run creates an installation and two nodes in an account, causes and measures
 * failovers, and removes everything.
 */
@NullMarked
package dev.handoff.tools.acceptance;

import org.jspecify.annotations.NullMarked;

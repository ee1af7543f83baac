/** Acceptance runs against a local AWS API server, and their parts. */
@NullMarked
package dev.handoff.tools.acceptance;

import org.jspecify.annotations.NullMarked;

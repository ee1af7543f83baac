/** Records the cloud requests of tests, for the test that checks them against the policies. */
@NullMarked
package dev.handoff.events.requests;

import org.jspecify.annotations.NullMarked;

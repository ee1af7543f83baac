/**
 * Acceptance tests that trigger and measure failovers on a cluster created by Terraform.
 *
 * <p>Start reading at {@code Checks}.
 */
@NullMarked
package dev.handoff.tools.acceptance;

import org.jspecify.annotations.NullMarked;

/** Runs Terraform, and recovers its state and resources after a kill. */
@NullMarked
package dev.handoff.console.acceptance.terraform;

import org.jspecify.annotations.NullMarked;

/** Runs Terraform, and recovers its state and resources after a kill. */
@NullMarked
package dev.handoff.tools.acceptance.terraform;

import org.jspecify.annotations.NullMarked;

/** Tests that apply the Terraform module with the real Terraform and provider binaries. */
@org.jspecify.annotations.NullMarked
package dev.handoff.installation.terraform;

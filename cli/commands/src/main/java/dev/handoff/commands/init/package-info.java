/**
 * {@code handoff init}: writes the spec and the Terraform or SAM files for existing instances.
 *
 * <p>Start reading at {@code InitCommand}.
 */
@NullMarked
package dev.handoff.commands.init;

import org.jspecify.annotations.NullMarked;

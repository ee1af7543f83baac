/** {@code handoff init}: writes the spec and the Terraform files for existing instances. */
@NullMarked
package dev.handoff.commands.init;

import org.jspecify.annotations.NullMarked;

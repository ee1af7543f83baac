/**
 * Supports installations deployed with AWS SAM. Reads the SAM configuration and performs the setup
 * steps that the CloudFormation stack cannot.
 *
 * <p>Start reading at {@code StackSetup}.
 */
@NullMarked
package dev.handoff.commands.stack;

import org.jspecify.annotations.NullMarked;

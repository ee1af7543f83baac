package dev.handoff.commands.installation;

/**
 * Thrown if a deployment cannot be read from a CloudFormation stack. The message names the stack
 * and the reason.
 */
public final class NoDeploymentException extends Exception {
  NoDeploymentException(String message) {
    super(message);
  }
}

package dev.handoff.commands.installation;

/** AWS returned no such deployment. The message names the request and its target. */
public final class NoDeploymentException extends Exception {
  NoDeploymentException(String message) {
    super(message);
  }
}

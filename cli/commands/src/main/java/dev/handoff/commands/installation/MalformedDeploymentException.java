package dev.handoff.commands.installation;

/** Thrown if the text of a deployment is invalid. The message gives the reason. */
public final class MalformedDeploymentException extends Exception {
  MalformedDeploymentException(String message) {
    super(message);
  }
}

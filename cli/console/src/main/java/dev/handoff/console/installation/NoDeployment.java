package dev.handoff.console.installation;

/** AWS returned no such deployment. The message names the request and its target. */
public final class NoDeployment extends Exception {
  NoDeployment(String message) {
    super(message);
  }
}

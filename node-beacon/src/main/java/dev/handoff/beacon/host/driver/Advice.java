package dev.handoff.beacon.host.driver;

/**
 * A problem in a service's local setup that operators should know about before a failover.
 *
 * @param fatal true if the service cannot start on this node, or false if the problem is only a
 *     warning
 * @param text what is wrong, and what to do
 */
public record Advice(boolean fatal, String text) {

  public static Advice warning(String text) {
    return new Advice(false, text);
  }

  public static Advice failure(String text) {
    return new Advice(true, text);
  }
}

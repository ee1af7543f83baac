package dev.handoff.beacon.host.monitor;

/**
 * Lets a check set the {@code Host} header. The JDK refuses it unless a system property allows it,
 * and reads that property once, at the first connection.
 */
public final class HostHeader {

  static final String PROPERTY = "sun.net.http.allowRestrictedHeaders";

  private HostHeader() {}

  /**
   * Allows HTTP checks to set the {@code Host} header. Call this before the JVM's first HTTP
   * connection.
   */
  public static void allow() {
    System.setProperty(PROPERTY, "true");
  }
}

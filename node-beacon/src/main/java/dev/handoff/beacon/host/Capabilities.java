package dev.handoff.beacon.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The Linux capabilities of this process. */
public final class Capabilities {

  private static final Path STATUS_FILE = Path.of("/proc/self/status");
  private static final String EFFECTIVE_SET_PREFIX = "CapEff:";
  private static final int CAP_NET_RAW_BIT = 13;

  private Capabilities() {}

  /**
   * Returns whether this process may send ICMP packets, or false if its capabilities cannot be
   * read.
   */
  static boolean mayPing() {
    try {
      return mayPing(Files.readAllLines(STATUS_FILE));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns whether the given lines of {@code /proc/PID/status} list {@code CAP_NET_RAW}, which
   * ping needs, as an effective capability.
   */
  public static boolean mayPing(List<String> statusLines) {
    return statusLines.stream()
        .filter(line -> line.startsWith(EFFECTIVE_SET_PREFIX))
        .map(line ->
            Long.parseUnsignedLong(line.substring(EFFECTIVE_SET_PREFIX.length()).strip(), 16))
        .anyMatch(effective -> (effective >> CAP_NET_RAW_BIT & 1) == 1);
  }
}

package dev.handoff.beacon.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The Linux capabilities of this process. */
public final class Capabilities {

  private static final Path STATUS = Path.of("/proc/self/status");
  private static final String EFFECTIVE = "CapEff:";
  private static final int NET_RAW = 13;

  private Capabilities() {}

  /** Returns whether this process may send ICMP; false if unknown. */
  static boolean mayPing() {
    try {
      return mayPing(Files.readAllLines(STATUS));
    } catch (IOException e) {
      return false;
    }
  }

  /** Reads the capability from {@code /proc/PID/status}. */
  public static boolean mayPing(List<String> status) {
    return status.stream()
        .filter(line -> line.startsWith(EFFECTIVE))
        .map(line -> Long.parseUnsignedLong(line.substring(EFFECTIVE.length()).strip(), 16))
        .anyMatch(effective -> (effective >> NET_RAW & 1) == 1);
  }
}

package dev.handoff.beacon.transport;

import dev.handoff.beacon.threads.Background;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The name servers that this machine is configured to ask (resolv.conf(5)). */
public final class NameServers {

  /** With systemd-resolved, the first names only a local stub. */
  private static final List<Path> FILES =
      List.of(Path.of("/etc/resolv.conf"), Path.of("/run/systemd/resolve/resolv.conf"));

  private static final AtomicBoolean READING = new AtomicBoolean();
  private static volatile List<InetAddress> lastRead = List.of();

  private NameServers() {}

  /**
   * Returns those that are not on loopback.
   *
   * @throws IOException if a file is there, but cannot be read
   */
  public static List<InetAddress> read() throws IOException {
    List<InetAddress> found = new ArrayList<>();
    for (Path file : FILES) {
      if (Files.isReadable(file)) {
        for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
          String[] words = line.strip().split("\\s+", -1);
          if (words.length > 1 && words[0].equals("nameserver")) {
            add(words[1], found);
          }
        }
      }
    }
    return found.stream().filter(server -> !server.isLoopbackAddress()).toList();
  }

  private static void add(String text, List<InetAddress> found) {
    try {
      found.add(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException _) {
      // The C library skips such a line too.
    }
  }

  /**
   * Returns a name server that is an address of this node's cluster, or null. A heartbeat must not
   * wait for a disk, so the files are read in the background, for the next call.
   */
  public static @Nullable String floating() {
    if (READING.compareAndSet(false, true)) {
      Background.run(NameServers::readAgain);
    }
    return lastRead.stream()
        .filter(FloatingAddresses::isOfTheCluster)
        .map(InetAddress::getHostAddress)
        .findFirst()
        .orElse(null);
  }

  private static void readAgain() {
    try {
      lastRead = read();
    } catch (IOException _) {
      // The file is being replaced, and the next heartbeat reads it again.
    } finally {
      READING.set(false);
    }
  }
}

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
  private static final List<Path> RESOLV_CONF_FILES =
      List.of(Path.of("/etc/resolv.conf"), Path.of("/run/systemd/resolve/resolv.conf"));

  private static final AtomicBoolean IS_REFRESHING = new AtomicBoolean();
  private static volatile List<InetAddress> cachedServers = List.of();

  private NameServers() {}

  /**
   * Returns those that are not on loopback.
   *
   * @throws IOException if a file is there, but cannot be read
   */
  public static List<InetAddress> read() throws IOException {
    List<InetAddress> servers = new ArrayList<>();
    for (Path file : RESOLV_CONF_FILES) {
      if (Files.isReadable(file)) {
        for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
          String[] words = line.strip().split("\\s+", -1);
          if (words.length > 1 && words[0].equals("nameserver")) {
            addIfValidAddress(words[1], servers);
          }
        }
      }
    }
    return servers.stream().filter(server -> !server.isLoopbackAddress()).toList();
  }

  private static void addIfValidAddress(String text, List<InetAddress> servers) {
    try {
      servers.add(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException _) {
      // The C library skips such a line too.
    }
  }

  /**
   * Returns a name server that is an address of this node's cluster, or null. A heartbeat must not
   * wait for a disk, so the files are read in the background, for the next call.
   */
  public static @Nullable String findFloatingServer() {
    if (IS_REFRESHING.compareAndSet(false, true)) {
      Background.run(NameServers::refreshCachedServers);
    }
    return cachedServers.stream()
        .filter(FloatingAddresses::isFloatingOrRouted)
        .map(InetAddress::getHostAddress)
        .findFirst()
        .orElse(null);
  }

  private static void refreshCachedServers() {
    try {
      cachedServers = read();
    } catch (IOException _) {
      // The file is being replaced, and the next heartbeat reads it again.
    } finally {
      IS_REFRESHING.set(false);
    }
  }
}

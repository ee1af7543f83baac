package dev.handoff.beacon.transport;

import dev.handoff.beacon.threads.Background;
import dev.handoff.config.TextFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The name servers that this machine is configured to ask (resolv.conf(5)). */
public final class NameServers {

  /**
   * The files that list the name servers. With systemd-resolved, {@code /etc/resolv.conf} lists
   * only a local stub, and the second file has the real servers.
   */
  private static final List<Path> RESOLV_CONF_FILES =
      List.of(Path.of("/etc/resolv.conf"), Path.of("/run/systemd/resolve/resolv.conf"));

  private static final AtomicBoolean IS_REFRESHING = new AtomicBoolean();
  private static volatile List<InetAddress> cachedServers = List.of();

  private NameServers() {}

  /**
   * Returns the configured name servers, except those on loopback.
   *
   * @throws IOException if a configuration file exists but cannot be read
   */
  public static List<InetAddress> read() throws IOException {
    List<InetAddress> servers = new ArrayList<>();
    for (Path file : RESOLV_CONF_FILES) {
      if (Files.isReadable(file)) {
        for (String line : TextFiles.read(file).lines().toList()) {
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
      // Skip a malformed address, as the C library's resolver does.
    }
  }

  /**
   * Returns a configured name server whose address is a floating IP of this cluster, or null if
   * there is none. Uses a cached list and refreshes it in the background, because a heartbeat must
   * not wait for the disk.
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
      // Keep the cached list, because the file is probably just being replaced. The next heartbeat
      // triggers another read.
    } finally {
      IS_REFRESHING.set(false);
    }
  }
}

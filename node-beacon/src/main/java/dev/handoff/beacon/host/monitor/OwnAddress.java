package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.Optional;

/**
 * Prevents an outside check from targeting the node that runs the check. For example, a previous
 * owner may still have the floating IP on its interface, or an administrator may have added the
 * address to all nodes. The packets would then never leave the machine, so the check could pass
 * even if a security group blocks clients.
 */
public final class OwnAddress {
  private OwnAddress() {}

  /**
   * Returns an unknown result if the outside check targets an address of this node or the
   * interfaces cannot be listed, or empty if the check may run.
   *
   * @throws IllegalArgumentException if an outside check is neither TCP nor HTTP
   */
  public static Optional<TaskResult> rejectIfTargetIsLocal(Monitor monitor) {
    String target =
        switch (monitor.check()) {
          case Monitor.Check.Tcp tcp -> tcp.host();
          case Monitor.Check.Http http -> URI.create(http.url()).getHost();
          default -> throw new IllegalArgumentException("not an outside check: " + monitor);
        };
    try {
      return Optional.ofNullable(NetworkInterface.getByInetAddress(InetAddress.ofLiteral(target)))
          .map(_ -> new TaskResult.Unknown(target + " is an address of this node"));
    } catch (SocketException e) {
      return Optional.of(
          new TaskResult.Unknown("the interfaces cannot be listed: " + e.getMessage()));
    }
  }
}

package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.Optional;

/**
 * Keeps an outside check from asking the node that runs it. An old owner may still have the shared
 * address on its interface, or an administrator has put it on all nodes. The packets would never
 * leave the machine, so the check could pass although a security group blocks it.
 */
public final class OwnAddress {
  private OwnAddress() {}

  /**
   * Returns the result of an outside check that must not run; empty if it may run.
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

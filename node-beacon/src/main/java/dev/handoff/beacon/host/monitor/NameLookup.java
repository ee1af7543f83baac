package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.beacon.threads.Background;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Resolves the names that checks use. The system's resolver has no timeout and cannot be
 * interrupted, so it runs on a thread of its own. Thread-safe.
 */
final class NameLookup {
  static final NameLookup SYSTEM = new NameLookup(InetAddress::getAllByName);

  /** Resolves a host name to its IP addresses. A call may block for a long time. */
  interface Resolver {
    InetAddress[] resolve(String name) throws UnknownHostException;
  }

  /** Runs a health check against one IP address of a host. */
  interface Attempt {
    /**
     * Returns the result of the check.
     *
     * @param connectTimeout this address's share of the timeout
     * @throws IOException if no connection was made, so that another address may work
     */
    TaskResult run(InetAddress address, Duration connectTimeout) throws IOException;
  }

  private final Resolver resolver;

  /**
   * The latest lookup of each host name. Checks of the same name share a lookup that is still
   * running, because threads would otherwise pile up while the name server does not answer.
   */
  private final Map<String, CompletableFuture<List<InetAddress>>> lookupsByName =
      new ConcurrentHashMap<>();

  NameLookup(Resolver resolver) {
    this.resolver = resolver;
  }

  /**
   * Tries the addresses of a host in the resolver's order, until one accepts a connection.
   *
   * @param host a name or a literal address
   * @param timeout the timeout of the whole check, of which the name lookup may use half
   * @return the result of the first address that connects, an unknown result if the name cannot be
   *     resolved, or the error that {@link MonitorRun#selectErrorToReport} selects if no address
   *     connects
   */
  TaskResult tryEachAddress(String host, Duration timeout, Attempt attempt) {

    List<InetAddress> addresses;
    try {
      addresses = resolveHostAsync(host).get(timeout.toNanos() / 2, TimeUnit.NANOSECONDS);
    } catch (ExecutionException _) {
      return new TaskResult.Unknown("the name " + host + " cannot be resolved");
    } catch (TimeoutException _) {
      // Report a DNS timeout as unknown instead of as a failure. All nodes use the same name
      // server, so restarting or moving the service would not help.
      return new TaskResult.Unknown(
          "the name " + host + " cannot be resolved: the name server does not answer in time");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new TaskResult.Unknown("interrupted");
    }
    List<IOException> errors = new ArrayList<>();
    for (InetAddress address : addresses) {

      try {
        return attempt.run(address, timeout.dividedBy(addresses.size()));
      } catch (IOException e) {
        errors.add(e);
      }
    }
    // Prefer an unknown result to a failure. For example, if the first address refuses the
    // connection and the second has an expired certificate, the service is still up.
    return MonitorRun.selectErrorToReport(
        errors.stream().map(error -> MonitorRun.classifyError(error, timeout)).toList());
  }

  private CompletableFuture<List<InetAddress>> resolveHostAsync(String host) {
    try {
      return CompletableFuture.completedFuture(List.of(InetAddress.ofLiteral(host)));
    } catch (IllegalArgumentException _) {
      return lookupsByName.compute(
          host,
          (_, previous) -> previous == null || previous.isDone() ? startDnsLookup(host) : previous);
    }
  }

  private CompletableFuture<List<InetAddress>> startDnsLookup(String hostName) {
    CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();
    Background.run(() -> {
      try {
        answer.complete(List.of(resolver.resolve(hostName)));
      } catch (UnknownHostException | RuntimeException e) {
        answer.completeExceptionally(e);
      }
    });
    return answer;
  }
}

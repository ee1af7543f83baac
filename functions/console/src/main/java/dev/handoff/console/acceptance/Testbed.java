package dev.handoff.console.acceptance;

import dev.handoff.status.client.ClusterClient;
import dev.handoff.status.client.ClusterClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The running cluster of an acceptance run, and the means to break it. */
public interface Testbed extends AutoCloseable {

  /** The cluster's controller. */
  ClusterClient contact();

  /** The clients, by the name of the address that they ask for. */
  Map<String, Client> clients();

  /**
   * Causes a failure on a node: {@link AcceptanceCheck#SERVICE_KILLED}, {@link
   * AcceptanceCheck#STORE_CUT_OFF} or {@link AcceptanceCheck#NODE_STOPPED}.
   *
   * @return when it happened, on the node's clock where that can be read
   * @throws Failure if it cannot be done
   */
  Instant cause(AcceptanceCheck failure, String node) throws ClusterClientException;

  /** Repairs what {@link #cause} did; does nothing if nothing was done. */
  void repair(AcceptanceCheck failure, String node) throws ClusterClientException;

  /** When the cloud accepted the calls that moved addresses, as far as that is known by now. */
  Failover.AcceptedCalls acceptedCalls() throws ClusterClientException;

  /**
   * Subjects of the alerts that have arrived since the last time; empty if this cloud delivers them
   * to people only.
   */
  Optional<List<String>> alerts() throws ClusterClientException;

  /** Makes the checks that only this cloud has. The cluster works when it is called. */
  void checkCloud(Consumer<CheckResult> results) throws ClusterClientException;

  @Override
  void close();

  /** A client that asks for one address all the time. */
  interface Client {

    /** From now on waiting is measured anew. */
    void mark() throws ClusterClientException;

    /** Whether it has been answered for a second without a noticeable pause. */
    boolean isServed() throws ClusterClientException;

    /** The longest time without an answer since {@link #mark}. */
    Duration waited() throws ClusterClientException;

    /** Where it runs. */
    String place();
  }
}

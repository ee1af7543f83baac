package dev.handoff.simulation.invariant;

import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.events.Alert;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.Orders;
import dev.handoff.events.spec.Address;
import dev.handoff.events.text.Durations;
import dev.handoff.simulation.fault.Fault;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event that really happened in the simulation. The simulated machines, cloud, clients and
 * operators pass their facts to {@link History}, which shows them to the checkers.
 *
 * <p>Several facts have a component {@code function}. It is the serial number of one invocation of
 * the controller's serverless function, which either evaluates the cluster or carries out an
 * operator's command.
 */
public sealed interface Fact {

  String cluster();

  /** Returns the text that the timeline shows for this fact, or null if the timeline omits it. */
  @Nullable String line();

  /**
   * The start or end of an injected fault. A fault that affects all clusters is recorded only once,
   * but is shown to the checkers of every cluster.
   */
  sealed interface FaultChange extends Fact {
    Fault fault();
  }

  record FaultBegan(String cluster, Fault fault, String message) implements FaultChange {
    @Override
    public String line() {
      return "FAULT  " + message;
    }
  }

  record FaultEnded(String cluster, Fault fault, String message) implements FaultChange {
    @Override
    public String line() {
      return "over   " + message;
    }
  }

  /** An Auto Scaling group has launched an instance, or is removing one. */
  record PoolScaled(String cluster, String node, String message) implements Fact {
    @Override
    public String line() {
      return "pool   " + node + " " + message;
    }
  }

  /**
   * An Auto Scaling group has abandoned a new instance, because the instance's launch hook was not
   * completed in time.
   */
  record MemberAbandoned(String cluster, String node) implements Fact {
    @Override
    public String line() {
      return "pool   " + node + " is abandoned";
    }
  }

  /** The simulation has stopped injecting faults, and the cluster must now recover. */
  record FaultsStopped(String cluster, String message) implements Fact {
    @Override
    public String line() {
      return "HEALED " + message;
    }
  }

  /**
   * The cluster's record in the state store has changed. The fact does not include the record's
   * content, because checkers must not rely on the controller's own state.
   */
  sealed interface RecordChanged extends Fact {}

  /**
   * The state store has accepted a new version of the record from the controller.
   *
   * @param view what the committing invocation had read
   * @param entries the journal entries that were committed together with the record
   */
  record Committed(
      String cluster,
      long version,
      InvocationView view,
      List<JournalEntry> entries,
      @Nullable String line)
      implements RecordChanged {
    public List<ClusterEvent> events() {
      return entries.stream().map(JournalEntry::details).toList();
    }

    /**
     * Returns whether this commit creates the cluster's record. A new record keeps nothing from an
     * earlier cluster of the same name.
     */
    public boolean createsRecord() {
      return entries.stream()
          .anyMatch(entry ->
              entry.details() instanceof ClusterEvent.SpecApplied applied
                  && applied.created() != null);
    }
  }

  /**
   * An operator has restored the record from a backup.
   *
   * @param version the version of the restored record, or zero if the backup is older than the
   *     cluster
   */
  record RecordRestored(String cluster, long version, @Nullable String line)
      implements RecordChanged {}

  /** The controller has deleted the record of a destroyed cluster. */
  record RecordDeleted(String cluster, @Nullable String line) implements RecordChanged {}

  /** The state store has accepted new orders for a node. */
  record OrdersStored(String cluster, String node, Orders orders, InvocationView view)
      implements Fact {
    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /** The cloud has received the controller's call to move an address to a node. */
  record MoveRequested(
      String cluster, String group, String address, String node, InvocationView view)
      implements Fact {
    @Override
    public String line() {
      return "call   by function %d: %s to %s".formatted(view.invocationNumber(), address, node);
    }
  }

  /** The dry run of an address move has failed, for example because the address does not exist. */
  record DryRunFailed(String cluster) implements Fact {
    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /** The cloud has received the controller's call to point a route to its fallback NAT gateway. */
  record FallbackRequested(String cluster, String group, String address, InvocationView view)
      implements Fact {
    @Override
    public String line() {
      return "call   by function %d: %s to its gateway".formatted(view.invocationNumber(), address);
    }
  }

  /** The cloud has received the controller's call to power off a node. */
  record PowerOffRequested(String cluster, String node, InvocationView view) implements Fact {
    @Override
    public String line() {
      return "call   by function %d: power off %s".formatted(view.invocationNumber(), node);
    }
  }

  /**
   * The cloud has changed the network interface that an address points to.
   *
   * @param addressPart the address, or for a route its entry in one route table (see {@link
   *     #partsOf})
   * @param target the new network interface or gateway, or an empty string if the address now
   *     points to nothing
   */
  record Led(String cluster, String addressPart, String target) implements Fact {
    /**
     * Returns the names of the parts of an address that the cloud moves separately. A route has one
     * part for each of its route tables, and any other address has a single part.
     */
    public static List<String> partsOf(Address address) {
      return address instanceof Address.Route route
          ? route.tables().stream().map(table -> table + " " + route.destination()).toList()
          : List.of(address.displayName());
    }

    @Override
    public String line() {
      return "cloud  " + addressPart + " points to " + (target.isEmpty() ? "nothing" : target);
    }
  }

  /** A service has started or stopped on a machine. */
  record ServiceChanged(String cluster, String node, String service, boolean running)
      implements Fact {
    @Override
    public String line() {
      return "node   %s: %s %s".formatted(node, service, running ? "runs" : "does not run");
    }
  }

  /** A beacon has begun to stop or kill a running service. */
  record StopBegun(String cluster, String node, String service) implements Fact {
    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /** A machine or its beacon has logged a message, for example about a reboot or a new order. */
  record MachineLogged(String cluster, String node, String message) implements Fact {
    @Override
    public String line() {
      return "node   " + node + ": " + message;
    }
  }

  /** An outage has begun: a client that was being served got no answer to a request. */
  record OutageBegan(String cluster, String address, OutageCause cause) implements Fact {
    @Override
    public String line() {
      return "client " + address + " is not served: " + cause.describe();
    }
  }

  /**
   * A client's request got no answer. This fact is repeated for every request during an outage.
   *
   * @param node the machine that the address points to, or null if it points to none
   * @param undetectable whether a service has failed on that machine in a way that no monitor
   *     reacts to
   * @param trafficDropped whether the services work on that machine, but a firewall or a lost
   *     gateway keeps the client from reaching them
   * @param outageBeganNanos when the outage began
   * @param availableNodes the nodes that could serve the group: its services would work there, the
   *     node reaches the state store, and no operator has excluded it
   */
  record RequestUnanswered(
      String cluster,
      String group,
      String address,
      @Nullable String node,
      boolean undetectable,
      boolean trafficDropped,
      long outageBeganNanos,
      List<String> availableNodes)
      implements Fact {
    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /**
   * A node has run a group's outside check.
   *
   * @param node the machine that the checked address points to, or null if it points to none
   * @param wouldServeClients whether that machine would have answered a real client. This differs
   *     from {@code passed} if the network fails only between the nodes
   */
  record OutsideCheckRan(
      String cluster,
      String group,
      @Nullable String node,
      boolean wouldServeClients,
      boolean passed)
      implements Fact {
    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /** A backup has failed the outside check that the group's owner runs against it. */
  record BackupFailedOutsideCheck(String cluster, String group, String node) implements Fact {
    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /** An outage has ended, because the client is served again or the cluster was destroyed. */
  record OutageEnded(String cluster, String address, Duration downtime) implements Fact {
    @Override
    public String line() {
      return "client " + address + " has lost " + Durations.format(downtime);
    }
  }

  /**
   * An operator has read a group's availability report, at the end of the simulation.
   *
   * @param knownSinceNanos the time from which the report claims to know
   * @param entries the times that it does not count as served, oldest first
   */
  record ReportRead(String cluster, String group, long knownSinceNanos, List<Entry> entries)
      implements Fact {

    /** An outage or an unknown time. If it is not over, it ends at the maximum of a long. */
    public record Entry(long fromNanos, long toNanos, boolean unknown, String description) {}

    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /** The notification topic has delivered an alert to the operators. */
  record Received(String cluster, Alert alert) implements Fact {
    @Override
    public String line() {
      return "mail   " + alert.id() + ": " + alert.subject();
    }
  }

  /**
   * The controller has tried to send an alert, but the notification topic did not accept it.
   *
   * @param refused true if the topic rejected the alert, and false if the topic did not answer
   */
  record AlertNotAccepted(String cluster, Alert alert, boolean refused, InvocationView view)
      implements Fact {
    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /** A new entry has been written to the journal. */
  record Appended(String cluster, JournalEntry entry) implements Fact {
    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /**
   * An operator has sent a command. {@code function} is the serial number of the controller
   * invocation that handles it.
   */
  record CommandSent(String cluster, long function, OperatorCommand command, String message)
      implements Fact {
    @Override
    public String line() {
      return "person " + message;
    }
  }

  /**
   * The controller has replied to an operator that a command succeeded.
   *
   * @param sentNanos when the operator sent the command
   */
  record CommandSucceeded(String cluster, long function, OperatorCommand command, long sentNanos)
      implements Fact {
    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /** An operator has received the reply to a command, whether or not the command succeeded. */
  record CommandAnswered(String cluster, long function, String reply) implements Fact {
    @Override
    public String line() {
      return "answer of function " + function + ": " + reply;
    }
  }

  /** An invocation of the controller has begun. {@code function} is its serial number. */
  record FunctionBegan(String cluster, long function, Trigger trigger) implements Fact {
    @Override
    public @Nullable String line() {
      return null;
    }
  }

  /**
   * An invocation of the controller has ended.
   *
   * @param outcome a description of what went wrong, if anything did
   * @param abnormal whether the invocation was killed or otherwise did not end normally
   */
  record FunctionEnded(String cluster, long function, String outcome, boolean abnormal)
      implements Fact {
    @Override
    public @Nullable String line() {
      return abnormal ? "function " + function + ": " + outcome : null;
    }
  }
}

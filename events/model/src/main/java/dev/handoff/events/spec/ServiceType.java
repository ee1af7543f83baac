package dev.handoff.events.spec;

import dev.handoff.events.json.OmittedIfFalse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The type of a service: how it is started, stopped and checked. */
public sealed interface ServiceType {

  /**
   * Returns whether this definition and the other definition start and stop the same program. The
   * result is always false for an external service, because Handoff never starts or stops it.
   */
  default boolean isSameProgram(ServiceType other) {
    return switch (this) {
      case Systemd one ->
          other instanceof Systemd two
              && Systemd.fullName(one.unit()).equals(Systemd.fullName(two.unit()));
      case Ocf one ->
          other instanceof Ocf two
              && Ocf.canonicalName(one.agent()).equals(Ocf.canonicalName(two.agent()))
              && one.parameters().equals(two.parameters());
      case Command one ->
          other instanceof Command two
              && one.start().equals(two.start())
              && one.stop().equals(two.stop());
      case Supervised _, InterfaceAddress _ -> equals(other);
      case External _ -> false;
    };
  }

  /**
   * Returns how a node must treat a running service when a new spec changes its definition from
   * this one to {@code next}. The beacon carries out the result, and the preview of {@code handoff
   * apply} shows it.
   */
  default Change effectOfChangeTo(ServiceType next) {
    if (equals(next)) {
      return Change.NONE;
    }
    if (next instanceof External) {
      return Change.LET_GO;
    }
    return this instanceof External ? Change.TAKE_OVER : Change.RESTART;
  }

  /** The effect that a changed service definition has on the running service. */
  enum Change {
    /** The service keeps running, because its definition is unchanged. */
    NONE,
    /**
     * The service is stopped with its previous definition, and then started with the new
     * definition.
     */
    RESTART,
    /** The service becomes external: it keeps running, but Handoff no longer starts or stops it. */
    LET_GO,
    /**
     * The service is no longer external: each node checks whether the service is running, and then
     * starts or stops it like any other service.
     */
    TAKE_OVER
  }

  /** A process that the beacon itself starts, supervises and stops. */
  record Supervised(
      List<String> command, Map<String, String> environment, @Nullable String directory)
      implements ServiceType {
    public Supervised {
      command = List.copyOf(command);
      environment = SortedCopy.of(environment);
    }
  }

  /** A systemd unit. */
  record Systemd(String unit) implements ServiceType {
    /**
     * The maximum total time that a systemd unit may take to start. If a unit is still starting
     * when its {@code start-timeout} expires, it may continue up to this limit. The value equals
     * the start timeout of {@code mariadb.service}.
     */
    public static final Duration MAX_START_TIME = Duration.ofMinutes(15);

    private static final Pattern UNIT_TYPE_SUFFIX =
        Pattern.compile(
            "\\.(service|socket|device|mount|automount|swap|target|path|timer|slice|scope)$");

    /** Returns the name of a unit with its type suffix. The result is always a plain file name. */
    public static String fullName(String unit) {
      String name = unit.replace('/', '-');
      return UNIT_TYPE_SUFFIX.matcher(name).find() ? name : name + ".service";
    }
  }

  /** An OCF resource agent, for example {@code heartbeat:apache}. */
  record Ocf(String agent, Map<String, String> parameters) implements ServiceType {
    public Ocf {
      parameters = SortedCopy.of(parameters);
    }

    /** Returns the name of an agent as {@code provider:agent}, without a leading {@code ocf:}. */
    public static String canonicalName(String agent) {
      return agent.startsWith("ocf:") ? agent.substring("ocf:".length()) : agent;
    }
  }

  /**
   * A service that is controlled by the operator's own commands. Each command is an argument list
   * that runs without a shell. Exit code 0 means success, and exit code 7 from {@code monitor}
   * means "not running".
   */
  record Command(List<String> start, List<String> stop, List<String> monitor)
      implements ServiceType {
    public Command {
      start = List.copyOf(start);
      stop = List.copyOf(stop);
      monitor = List.copyOf(monitor);
    }
  }

  /**
   * A service that adds a group's address to an interface of the machine, and removes it again.
   * This type does not appear in a spec file, but is derived from an {@link Address}.
   *
   * @param address the IP address
   * @param prefix the prefix length, from 1 to 32 for IPv4, or to 128 for IPv6
   * @param loopback whether the address is added to {@code lo}, instead of the interface to which
   *     the cloud has assigned it
   * @param source whether the node uses the address as the source of outgoing connections
   */
  record InterfaceAddress(
      String address, int prefix, boolean loopback, @OmittedIfFalse boolean source)
      implements ServiceType {

    /**
     * The routing protocol number that identifies the beacon's own rules and routes. The number is
     * unassigned in iproute2's list of protocols.
     */
    public static final int ROUTING_PROTOCOL = 104;
  }

  /** The service is started and stopped externally, and only monitored. */
  record External() implements ServiceType {}
}

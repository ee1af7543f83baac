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
   * Returns whether a start or a stop of the other kind acts on the same program as one of this
   * kind. Nothing starts or stops an external service, so it equals no other.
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
   * Returns what a node does with a service of this kind when a spec gives it the next one. The
   * beacon acts on the answer, and the preview of an apply announces it.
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

  /** What a new kind means for a service that runs. */
  enum Change {
    /** It runs on. */
    NONE,
    /** It is stopped under its former definition, and then started under the new one. */
    RESTART,
    /** It runs on, and Handoff no longer starts or stops it. */
    LET_GO,
    /** Each node looks whether it runs, and then starts or stops it like any other service. */
    TAKE_OVER
  }

  /** Started, supervised and stopped by the beacon itself. */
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
     * How long a unit that is still starting after its {@code start-timeout} is left to finish,
     * counted from the beginning of the start. It equals the limit of {@code mariadb.service}.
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
   * Commands of the operator's own. Each is an argument list that no shell interprets; exit code 0
   * is success, for {@code monitor} 7 is "not running".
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
   * An address of the group that is added to and removed from an interface of the machine. No spec
   * names this kind; it is derived from the {@link Address}.
   *
   * @param address IPv4, or on loopback also IPv6
   * @param prefix its length, from 1 to 32 or 128
   * @param loopback it is put on {@code lo}; else on the interface that the cloud has assigned it
   *     to
   * @param source the node opens its connections from it
   */
  record InterfaceAddress(
      String address, int prefix, boolean loopback, @OmittedIfFalse boolean source)
      implements ServiceType {}

  /** The service is started and stopped externally, and only monitored. */
  record External() implements ServiceType {}
}

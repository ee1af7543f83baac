package dev.handoff.events.spec;

import dev.handoff.events.json.OmittedIfFalse;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A check that runs on every node, wherever the groups are, and publishes a node attribute. */
public sealed interface Probe {

  /** Returns the name of the node attribute that carries the probe's result. */
  String name();

  /** Returns the probe's display name for messages, such as {@code probe gateway}. */
  default String title() {
    return "probe " + name();
  }

  Timing timing();

  /**
   * Returns whether a published value means that the probe has failed completely. The result is
   * always false for a probe that measures a quantity, such as {@link Load}.
   *
   * @param value the published value, or null if there is none
   */
  default boolean isFailure(@Nullable String value) {
    return hasPassFailResult() && "0".equals(value);
  }

  /**
   * Returns whether a published value means that the probe has passed. The result is always false
   * for a probe that measures a quantity, such as {@link Load}.
   *
   * @param value the published value, or null if there is none
   */
  default boolean isPass(@Nullable String value) {
    return hasPassFailResult()
        && value != null
        && !isFailure(value)
        && !value.equals(Primary.UNKNOWN);
  }

  private boolean hasPassFailResult() {
    return switch (this) {
      case Ping _, Tcp _, Primary _ -> true;
      case Command command -> command.result == Command.Result.EXIT_CODE;
      case Disk _, Load _ -> false;
    };
  }

  /**
   * The timing settings of a probe.
   *
   * @param interval the time from the start of one run to the start of the next
   * @param timeout how long one run waits for its answers
   * @param dampen how long a changed value must persist before it is published. The first value is
   *     published immediately
   */
  record Timing(Duration interval, Duration timeout, Duration dampen) {}

  /**
   * Publishes {@code multiplier} times the number of hosts that answer a ping.
   *
   * @param attempts how often a host is pinged within the timeout before it counts as unreachable,
   *     or null for {@link #DEFAULT_ATTEMPTS}
   */
  record Ping(
      String name, List<String> hosts, int multiplier, Timing timing, @Nullable Integer attempts)
      implements Probe {

    /**
     * The default number of pings for each host. It is more than one, so that a single lost packet
     * does not mark a gateway as unreachable.
     */
    public static final int DEFAULT_ATTEMPTS = 3;

    public Ping {
      hosts = List.copyOf(hosts);
    }

    /** Returns how often a host is pinged before it counts as unreachable. */
    public int attemptsOrDefault() {
      return attempts == null ? DEFAULT_ATTEMPTS : attempts;
    }
  }

  /**
   * Publishes {@code multiplier} times the number of endpoints that accept a TCP connection. This
   * probe is for networks whose gateway does not answer pings.
   */
  record Tcp(String name, List<Endpoint> endpoints, int multiplier, Timing timing)
      implements Probe {
    public Tcp {
      endpoints = List.copyOf(endpoints);
    }
  }

  /** A host and a TCP port. */
  record Endpoint(String host, int port) {}

  /**
   * Publishes the result of a command.
   *
   * @param result the part of the result to publish, or null for {@link Result#OUTPUT}
   * @param sameEverywhere whether all nodes should publish the same value. A difference only raises
   *     a warning
   */
  record Command(
      String name,
      List<String> command,
      Timing timing,
      @Nullable Result result,
      @OmittedIfFalse boolean sameEverywhere)
      implements Probe {
    public Command {
      command = List.copyOf(command);
      result = result == Result.OUTPUT ? null : result;
    }

    /** Returns whether a probe is a command whose exit code is published. */
    public static boolean publishesExitCode(Probe probe) {
      return probe instanceof Command command && command.result == Result.EXIT_CODE;
    }

    /** The part of a command's result that becomes the attribute. */
    public enum Result {
      /** Publishes the number or word that the command prints. The command must exit with 0. */
      OUTPUT,
      /** Publishes 1 if the command exits with 0 within the timeout, and 0 otherwise. */
      EXIT_CODE
    }
  }

  /**
   * Publishes a file system's free space, as a whole percentage of the capacity for non-root users.
   * This is 100 minus the {@code Use%} of {@code df}.
   *
   * @param path any file or folder of the file system
   */
  record Disk(String name, String path, Timing timing) implements Probe {}

  /**
   * Publishes the machine's load average in whole percent of its processors: 100 means that as many
   * processes wanted to run as there are processors.
   *
   * @param minutes the averaging period in minutes: 1, 5 or 15
   */
  record Load(String name, int minutes, Timing timing) implements Probe {

    /** The periods, in minutes, for which the kernel provides a load average. */
    public static final List<Integer> AVERAGING_MINUTES = List.of(1, 5, 15);
  }

  /**
   * Checks whether this node is the primary that another program has elected. This probe implements
   * a group's {@code follows} key, and publishes {@link #PASSES}, {@link #FAILS} or {@link
   * #UNKNOWN}.
   *
   * @param group the group that belongs on the node where the check passes
   */
  record Primary(String group, Monitor.Check check, Timing timing) implements Probe {
    public static final String PASSES = "1";
    public static final String FAILS = "0";

    /**
     * The value that is published if the check could not be run. It replaces an earlier pass,
     * because the node may no longer be the primary.
     */
    public static final String UNKNOWN = "unknown";

    /**
     * The minimum number of consecutive failed checks after which the owner loses its group, when
     * another node also claims to be the primary.
     */
    public static final int FAILURES_IN_A_TIE = 3;

    /**
     * The minimum time from the start of the first of those failed checks to the start of the last.
     * It keeps a short interval from making the owner lose its group to a briefer fault.
     */
    public static final Duration FAILING_TIME_IN_A_TIE = Duration.ofSeconds(2);

    /** A node's role according to its own {@code follows} check. */
    public enum Result {
      PRIMARY,
      NOT_PRIMARY,
      UNKNOWN;

      /**
       * Returns the role for a probe value from a heartbeat, or {@link #UNKNOWN} if the value is
       * null or unrecognised.
       */
      public static Result of(@Nullable String published) {
        return switch (published) {
          case PASSES -> PRIMARY;
          case FAILS -> NOT_PRIMARY;
          case null, default -> UNKNOWN;
        };
      }

      /** Describes the node's role, such as {@code the primary of writer}. */
      public String describe(String group) {
        return switch (this) {
          case PRIMARY -> "the primary of " + group;
          case NOT_PRIMARY -> "not the primary of " + group;
          case UNKNOWN -> "not known to be the primary of " + group;
        };
      }
    }

    /**
     * Returns the attribute name under which a heartbeat carries the result. A spec can neither
     * declare an attribute with this name nor use it in a rule.
     */
    @Override
    public String name() {
      return "follows:" + group;
    }

    @Override
    public String title() {
      return "'follows' of " + group;
    }

    /** Returns this check as a monitor that the beacon can run. */
    public Monitor asMonitor() {
      return Monitor.immediate(check, timing.interval(), timing.timeout(), Monitor.OnFail.IGNORE);
    }
  }
}

package dev.handoff.events.spec;

import dev.handoff.events.json.OmittedIfFalse;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A check that runs on every node, wherever the groups are, and publishes a node attribute. */
public sealed interface Probe {

  /** The node attribute that carries the result. */
  String name();

  /** Returns what messages call it, in the words of the spec. */
  default String title() {
    return "probe " + name();
  }

  Timing timing();

  /**
   * Returns whether a value says that the probe's check has failed outright. A probe that measures,
   * such as {@link Load}, never fails in this sense.
   *
   * @param value as published; null: there is none
   */
  default boolean isFailure(@Nullable String value) {
    return hasPassFailResult() && "0".equals(value);
  }

  /**
   * Returns whether a value says that the probe's check has passed. A probe that measures never
   * passes in this sense.
   *
   * @param value as published; null: there is none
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
   * When a probe runs, and how soon its result counts.
   *
   * @param interval from the start of one round to the start of the next
   * @param timeout how long the answers of one round are waited for
   * @param dampen how long a new value must last before it is published; the first one is published
   *     at once
   */
  record Timing(Duration interval, Duration timeout, Duration dampen) {}

  /**
   * Publishes {@code multiplier} times the number of hosts that answer a ping.
   *
   * @param attempts how often a host is pinged within the timeout before it counts as unreachable;
   *     null: {@link #DEFAULT_ATTEMPTS} times
   */
  record Ping(
      String name, List<String> hosts, int multiplier, Timing timing, @Nullable Integer attempts)
      implements Probe {

    /** More than one, so that a single lost packet does not make a gateway unreachable. */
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
   * Publishes {@code multiplier} times the number of endpoints that accept a connection: for
   * networks whose gateway answers no ping.
   */
  record Tcp(String name, List<Endpoint> endpoints, int multiplier, Timing timing)
      implements Probe {
    public Tcp {
      endpoints = List.copyOf(endpoints);
    }
  }

  /** A port of a host. */
  record Endpoint(String host, int port) {}

  /**
   * Publishes the result of a command.
   *
   * @param result what is published; null stands for {@link Result#OUTPUT}
   * @param sameEverywhere whether all nodes should publish the same value. A difference only warns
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
      /** The number or word that the command prints. It must exit with 0. */
      OUTPUT,
      /** 1 if the command exits with 0 within the timeout, and otherwise 0. */
      EXIT_CODE
    }
  }

  /**
   * Publishes how much of a file system is free, in whole percent of what ordinary users may fill:
   * 100 less what {@code df} calls used.
   *
   * @param path any file or folder of the file system
   */
  record Disk(String name, String path, Timing timing) implements Probe {}

  /**
   * Publishes the machine's load average in whole percent of its processors: 100 means that as many
   * processes wanted to run as there are processors.
   *
   * @param minutes over which it is averaged: 1, 5 or 15
   */
  record Load(String name, int minutes, Timing timing) implements Probe {

    /** The averages that the kernel keeps. */
    public static final List<Integer> AVERAGING_MINUTES = List.of(1, 5, 15);
  }

  /**
   * Asks whether this node is the primary that another program has elected. It stands for the key
   * {@code follows} of a group, and publishes {@link #PASSES}, {@link #FAILS} or {@link #UNKNOWN}.
   *
   * @param group the group that belongs on the node where the check passes
   */
  record Primary(String group, Monitor.Check check, Timing timing) implements Probe {
    public static final String PASSES = "1";
    public static final String FAILS = "0";

    /** The check could not be made. An earlier pass says nothing about the present. */
    public static final String UNKNOWN = "unknown";

    /** So many checks in a row must fail before an owner loses a tie with another primary. */
    public static final int FAILURES_IN_A_TIE = 3;

    /** What a node's check says about that node. */
    public enum Result {
      PRIMARY,
      NOT_PRIMARY,
      UNKNOWN;

      /** Returns the meaning of a value that a beat has; null: it has none. */
      public static Result of(@Nullable String published) {
        return switch (published) {
          case PASSES -> PRIMARY;
          case FAILS -> NOT_PRIMARY;
          case null, default -> UNKNOWN;
        };
      }

      /** Returns what the node is, such as {@code the primary of writer}. */
      public String describe(String group) {
        return switch (this) {
          case PRIMARY -> "the primary of " + group;
          case NOT_PRIMARY -> "not the primary of " + group;
          case UNKNOWN -> "not known to be the primary of " + group;
        };
      }
    }

    /** Returns the key of the result in a beat. No spec can declare it, or test it in a rule. */
    @Override
    public String name() {
      return "follows:" + group;
    }

    @Override
    public String title() {
      return "'follows' of " + group;
    }

    /** Returns the check in the form in which a beacon runs it. */
    public Monitor asMonitor() {
      return Monitor.immediate(check, timing.interval(), timing.timeout(), Monitor.OnFail.IGNORE);
    }
  }
}

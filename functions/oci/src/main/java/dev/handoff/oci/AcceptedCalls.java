package dev.handoff.oci;

import java.util.Map;

/**
 * The calls that a function accepts. A function cannot identify its caller, but a policy can
 * restrict a group to one function. So an installation runs the same image as two functions, and
 * nodes may invoke only the one that accepts no commands.
 */
enum AcceptedCalls {
  /** Calls from beacons, schedules, alarms and connectors. */
  EVENTS("events", "heartbeats, schedules, alarms and messages of streams"),

  /** Operator commands from the CLI. */
  COMMANDS("commands", "operators' commands and 'handoff doctor'");

  private static final String VARIABLE = "HANDOFF_ACCEPTS";

  private final String value;
  private final String description;

  AcceptedCalls(String value, String description) {
    this.value = value;
    this.description = description;
  }

  /**
   * Reads {@code HANDOFF_ACCEPTS}: {@code events} or {@code commands}. There is no default, because
   * a wrong one would let nodes send commands.
   *
   * @throws IllegalArgumentException if it is missing or has another value
   */
  static AcceptedCalls fromEnvironment(Map<String, String> environment) {
    String given = environment.getOrDefault(VARIABLE, "");
    for (AcceptedCalls each : values()) {
      if (each.value.equals(given)) {
        return each;
      }
    }
    throw new IllegalArgumentException(
        "%s is '%s'; allowed: events, commands; set it in the function's configuration"
            .formatted(VARIABLE, given));
  }

  /** Whether a call of this kind is accepted. */
  boolean accepts(FunctionEvent event) {
    return switch (event) {
      case FunctionEvent.Schedule _, FunctionEvent.Evaluate _ -> this == EVENTS;
      case FunctionEvent.Operator _, FunctionEvent.Doctor _ -> this == COMMANDS;
    };
  }

  /** Describes the accepted calls. */
  String description() {
    return description;
  }
}

package dev.handoff.oci;

import java.util.Map;

/**
 * The kinds of invocation that an OCI function accepts. A function cannot identify its caller, but
 * an IAM policy can restrict a group of callers to one function. An installation therefore runs the
 * same image as two functions, and nodes may invoke only the function that rejects operator
 * commands.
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
   * Returns the kind of invocation that {@code HANDOFF_ACCEPTS} selects: {@code events} or {@code
   * commands}. The variable has no default, because a wrong default would let nodes send operator
   * commands.
   *
   * @throws IllegalArgumentException if the variable is missing or has another value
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

  /** Returns whether a function with this setting accepts the event. */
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

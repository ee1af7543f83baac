package dev.handoff.importer.draft;

import dev.handoff.events.spec.ServiceType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The programs of the services that were imported so far. A spec gives each to one service. */
public final class ImportedPrograms {
  private final Map<ServiceType, String> users = new LinkedHashMap<>();

  /** Returns the user of a program; empty: it has none. */
  public Optional<String> find(ServiceType program) {
    return users.entrySet().stream()
        .filter(known -> known.getKey().isSameProgram(program))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Gives a program to a user, or else returns the one that has it already. */
  public Optional<String> claim(ServiceType program, String user) {
    Optional<String> first = find(program);
    if (first.isEmpty()) {
      users.put(program, user);
    }
    return first;
  }

  /** Returns why a program is left out that this user has already, and how to add it. */
  public static String whyLeftOut(String first) {
    return first
        + " has the same program; if both need it, list one service with 'runs: everywhere' in both groups";
  }
}

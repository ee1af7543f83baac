package dev.handoff.importer.draft;

import dev.handoff.events.spec.ServiceType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The programs of the services that were imported so far. A spec gives each to one service. */
public final class ImportedPrograms {
  private final Map<ServiceType, String> claimants = new LinkedHashMap<>();

  /** Returns the user of a program; empty: it has none. */
  public Optional<String> findClaimant(ServiceType program) {
    return claimants.entrySet().stream()
        .filter(entry -> entry.getKey().isSameProgram(program))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Gives a program to a user, or else returns the one that has it already. */
  public Optional<String> claim(ServiceType program, String claimant) {
    Optional<String> existingClaimant = findClaimant(program);
    if (existingClaimant.isEmpty()) {
      claimants.put(program, claimant);
    }
    return existingClaimant;
  }

  /** Returns why a program is left out that this user has already, and how to add it. */
  public static String describeDuplicate(String existingClaimant) {
    return existingClaimant
        + " has the same program; if both need it, list one service with 'runs: everywhere' in both groups";
  }
}

package dev.handoff.importer.draft;

import dev.handoff.events.spec.ServiceType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks which imported resource or group runs each program, such as a systemd unit, because a spec
 * allows only one service for each program.
 */
public final class ImportedPrograms {
  private final Map<ServiceType, String> claimants = new LinkedHashMap<>();

  /**
   * Returns the name of the resource or group that has claimed the program, or empty if the program
   * is unclaimed.
   */
  public Optional<String> findClaimant(ServiceType program) {
    return claimants.entrySet().stream()
        .filter(entry -> entry.getKey().isSameProgram(program))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /**
   * Assigns an unclaimed program to a resource or group.
   *
   * @return the name of the resource or group that has already claimed the program, or empty if
   *     this claim succeeded
   */
  public Optional<String> claim(ServiceType program, String claimant) {
    Optional<String> existingClaimant = findClaimant(program);
    if (existingClaimant.isEmpty()) {
      claimants.put(program, claimant);
    }
    return existingClaimant;
  }

  /**
   * Returns a message that explains why a second use of a program is left out, and how two groups
   * can share one service.
   */
  public static String describeDuplicate(String existingClaimant) {
    return existingClaimant
        + " has the same program; if both need it, list one service with 'runs: everywhere' in both groups";
  }
}

package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.systemd.ClusterUnits.Use;
import dev.handoff.beacon.host.systemd.Systemctl.QueryException;
import dev.handoff.events.spec.ServiceType;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which other units are blocked together with an exclusive unit. systemd skips a blocked
 * unit, but still starts all units that it wants or requires. So these need the block too:
 *
 * <ul>
 *   <li>the unit's {@linkplain UnitMembers members}, unless they also belong to a unit that may run
 *       on a backup;
 *   <li>the file system check of a mount, because it replays the journal of a disk that the owner
 *       is writing to.
 * </ul>
 *
 * <p>A timer, socket or path unit is not blocked as a member, because the service needs it after a
 * move. The units that it triggers are. Thread-safe.
 */
final class BlockedMembers {

  private final Systemctl systemctl;
  private final UnitMembers members;

  /**
   * systemd's last answer for each unit, by full name. It is used while systemd gives no answer.
   */
  private final Map<String, Set<String>> lastFound = new ConcurrentHashMap<>();

  BlockedMembers(Systemctl systemctl, UnitMembers members) {
    this.systemctl = systemctl;
    this.members = members;
  }

  /**
   * Returns the units to block, each with the full names of the exclusive units that it belongs to.
   *
   * @param uses the managed units, by their real names
   */
  Map<String, Set<String>> find(Map<String, Use> uses) throws InterruptedException {
    Map<String, Set<String>> parentsByMember = new TreeMap<>();
    Set<String> otherUnits = new HashSet<>(members.specUnits());
    for (Map.Entry<String, Use> use : uses.entrySet()) {
      String unit = ServiceType.Systemd.fullName(use.getKey());
      if (use.getValue() == Use.EXCLUSIVE) {
        otherUnits.remove(unit);
        for (String member : lookUp(unit)) {
          parentsByMember.computeIfAbsent(member, _ -> new TreeSet<>()).add(unit);
        }
      }
    }
    for (String unit : otherUnits) {
      if (!parentsByMember.isEmpty()) {
        parentsByMember.keySet().removeAll(lookUp(unit));
      }
    }
    return parentsByMember;
  }

  private Set<String> lookUp(String unit) throws InterruptedException {
    Task task = new Task(0);
    update(unit, systemctl.show(unit, task), task);
    return lastFound.getOrDefault(unit, Set.of());
  }

  /**
   * Looks for the units that belong to a unit, and returns whether they have changed.
   *
   * @param shown what systemd has answered for the unit
   */
  boolean update(String unit, Systemctl.ShowResult shown, Task task) throws InterruptedException {
    if (shown.error() != null) {
      return false;
    }
    Set<String> found = new HashSet<>(shown.unit().fileSystemChecks());
    try {
      found.addAll(members.findUnlistedMembers(shown.unit(), task).keySet());
    } catch (QueryException _) {
      return false;
    }
    found.removeIf(UnitMembers::isTriggerUnit);
    Set<String> former = lastFound.put(ServiceType.Systemd.fullName(unit), found);
    return former == null ? !found.isEmpty() : !former.equals(found);
  }
}

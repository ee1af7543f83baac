package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.host.state.UnitAliases;
import dev.handoff.beacon.host.systemd.Systemctl.QueryException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the members of a managed unit, which are the units that must stop with it. Members are the
 * units that are {@code PartOf=} the managed unit, the units that it triggers if it is a timer,
 * socket or path unit, and recursively their members. {@code kill-timer.sh} finds the same units.
 */
final class UnitMembers {

  private enum Selection {
    TO_STOP,
    UNSHARED,
    UNLISTED
  }

  private final Systemctl systemctl;
  private final UnitAliases aliases;
  private volatile Set<String> specUnits = Set.of();

  UnitMembers(Systemctl systemctl, UnitAliases aliases) {
    this.systemctl = systemctl;
    this.aliases = aliases;
  }

  /**
   * Sets the full names of the units in the spec. These units are not stopped together with a
   * timer, socket or path unit that triggers them.
   */
  void setSpecUnits(Set<String> units) {
    specUnits = Set.copyOf(units);
  }

  /** Returns the full names of the units in the spec, with each known alias resolved. */
  List<String> specUnits() {
    return specUnits.stream().map(aliases::resolve).toList();
  }

  /** Returns whether the unit is a timer, socket or path unit, judging by its name. */
  static boolean isTriggerUnit(String unit) {
    return unit.endsWith(".timer") || unit.endsWith(".socket") || unit.endsWith(".path");
  }

  /**
   * Returns the units that must stop with the given unit, by name and regardless of their state.
   * The given unit itself is not included.
   *
   * @throws QueryException if systemd does not answer
   */
  Map<String, UnitProperties> findMembers(UnitProperties parentUnit, Task task)
      throws QueryException, InterruptedException {
    return findMembers(parentUnit, Selection.TO_STOP, task);
  }

  /**
   * Like {@link #findMembers(UnitProperties, Task)}, but omits the units that may rightly be
   * running, with their own members: those that the spec lists as separate services, and those that
   * are also part of another unit of the spec that runs here.
   */
  Map<String, UnitProperties> findUnsharedMembers(UnitProperties parentUnit, Task task)
      throws QueryException, InterruptedException {
    return findMembers(parentUnit, Selection.UNSHARED, task);
  }

  /**
   * Like {@link #findMembers(UnitProperties, Task)}, but omits the units that the spec lists as
   * separate services, with their own members. It also omits the instances that a socket starts for
   * each connection, so the result does not depend on what runs.
   */
  Map<String, UnitProperties> findUnlistedMembers(UnitProperties parentUnit, Task task)
      throws QueryException, InterruptedException {
    return findMembers(parentUnit, Selection.UNLISTED, task);
  }

  private Map<String, UnitProperties> findMembers(
      UnitProperties parentUnit, Selection selection, Task task)
      throws QueryException, InterruptedException {
    Map<String, UnitProperties> members = new LinkedHashMap<>();
    Deque<UnitProperties> toVisit = new ArrayDeque<>(List.of(parentUnit));
    while (!toVisit.isEmpty()) {
      UnitProperties unit = toVisit.remove();
      List<String> names = new ArrayList<>(unit.parts());
      if (selection != Selection.UNLISTED || !unit.startsInstancePerConnection()) {
        names.addAll(findTriggeredUnits(unit, task));
      }
      for (String name : names) {
        if (members.containsKey(name) || name.equals(parentUnit.property("Id"))) {
          continue;
        }
        UnitProperties member = systemctl.requireProperties(name, task);
        // Skip a triggered unit that is listed in the spec, because the beacon handles that unit as
        // a separate service. A stop includes every PartOf= unit, because systemd stops it together
        // with its parent in any case.
        boolean isIncluded =
            switch (selection) {
              case TO_STOP -> unit.parts().contains(name) || !isListed(member.names());
              case UNSHARED ->
                  !isListed(member.names()) && !hasOtherRunningParent(member, unit, task);
              case UNLISTED -> !isListed(member.names());
            };
        if (isIncluded) {
          members.put(name, member);
          toVisit.add(member);
        }
      }
    }
    return members;
  }

  private boolean isListed(List<String> namesOfUnit) {
    return specUnits().stream().anyMatch(namesOfUnit::contains);
  }

  /** Returns whether a member is also part of another unit that the spec lists, and that runs. */
  private boolean hasOtherRunningParent(UnitProperties member, UnitProperties parent, Task task)
      throws QueryException, InterruptedException {
    for (String other : member.parents()) {
      if (!parent.names().contains(other)
          && isListed(List.of(other))
          && !systemctl.requireProperties(other, task).isIdle()) {
        return true;
      }
    }
    return false;
  }

  private List<String> findTriggeredUnits(UnitProperties unit, Task task)
      throws QueryException, InterruptedException {
    String name = unit.property("Id");
    // A socket with Accept=yes starts one service instance for each connection. Find the instances
    // by name (NAME@NUMBER...), because the socket no longer lists them after a daemon-reload.
    if (unit.startsInstancePerConnection()) {
      return systemctl.listUnits(name.replaceFirst("(@.*)?\\.socket$", "@[0-9]*.service"), task);
    }
    return isTriggerUnit(name) ? unit.triggeredUnits() : List.of();
  }
}

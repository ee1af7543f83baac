package dev.handoff.beacon.host.systemd;

import dev.handoff.beacon.host.exec.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the units that belong to a managed one: those that are {@code PartOf=} it, those that it
 * starts if it is a timer, a socket or a path, and theirs in turn. {@code kill-timer.sh} finds the
 * same ones.
 */
final class UnitMembers {

  private final Systemctl systemctl;
  private volatile Set<String> specUnits = Set.of();

  UnitMembers(Systemctl systemctl) {
    this.systemctl = systemctl;
  }

  /** Sets the full names of the units that the spec names. They belong to no trigger. */
  void setSpecUnits(Set<String> units) {
    specUnits = Set.copyOf(units);
  }

  /** Returns whether a name is that of a timer, a socket or a path. */
  static boolean isTriggerUnit(String unit) {
    return unit.endsWith(".timer") || unit.endsWith(".socket") || unit.endsWith(".path");
  }

  /** Returns the members of a unit by name, whatever their state, and without the unit itself. */
  Map<String, UnitProperties> findMembers(UnitProperties parentUnit, Task task)
      throws InterruptedException {
    Map<String, UnitProperties> members = new LinkedHashMap<>();
    Deque<UnitProperties> toVisit = new ArrayDeque<>(List.of(parentUnit));
    while (!toVisit.isEmpty()) {
      UnitProperties unit = toVisit.remove();
      List<String> names = new ArrayList<>(unit.parts());
      names.addAll(findTriggeredUnits(unit, task));
      for (String name : names) {
        if (members.containsKey(name) || name.equals(parentUnit.property("Id"))) {
          continue;
        }
        UnitProperties member = systemctl.show(name, task).unit();
        // systemd stops a part together with its whole, even if the spec names that part.
        if (unit.parts().contains(name) || Collections.disjoint(member.names(), specUnits)) {
          members.put(name, member);
          toVisit.add(member);
        }
      }
    }
    return members;
  }

  private List<String> findTriggeredUnits(UnitProperties unit, Task task)
      throws InterruptedException {
    String name = unit.property("Id");
    // A daemon-reload makes a socket forget the instances that serve its connections. They run on,
    // and are known by their names, which begin with the number of the connection.
    if (unit.property("Accept").equals("yes")) {
      return systemctl.listUnits(name.replaceFirst("(@.*)?\\.socket$", "@[0-9]*.service"), task);
    }
    return isTriggerUnit(name) ? unit.triggeredUnits() : List.of();
  }
}

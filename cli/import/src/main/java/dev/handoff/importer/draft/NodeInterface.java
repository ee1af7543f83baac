package dev.handoff.importer.draft;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** A spec puts the addresses of all groups on one interface of each node. Reports any other. */
public final class NodeInterface {
  /** The first address and its interfaces, for each way to name an interface. */
  private final Map<String, Map.Entry<String, Set<String>>> first = new HashMap<>();

  /** Returns whether an address shares an interface with the first one, and reports it if not. */
  public boolean compare(
      String kind, String address, Set<String> names, int line, Remarks remarks) {
    if (names.isEmpty()) {
      return true;
    }
    Map.Entry<String, Set<String>> known = first.putIfAbsent(kind, Map.entry(address, names));
    if (known != null && Collections.disjoint(known.getValue(), names)) {
      remarks.leftOut(
          line,
          address,
          "it goes to another interface than " + known.getKey() + ": a node has only one here");
      return false;
    }
    return true;
  }
}

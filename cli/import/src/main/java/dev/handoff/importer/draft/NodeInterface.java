package dev.handoff.importer.draft;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** A spec puts the addresses of all groups on one interface of each node. Reports any other. */
public final class NodeInterface {
  /** The first address and its interfaces, for each way to name an interface. */
  private final Map<String, Map.Entry<String, Set<String>>> firstAddressByKind = new HashMap<>();

  /** Returns whether an address shares an interface with the first one, and reports it if not. */
  public boolean checkSameInterface(
      String identifierKind,
      String address,
      Set<String> interfaceNames,
      int line,
      Remarks remarks) {
    if (interfaceNames.isEmpty()) {
      return true;
    }
    Map.Entry<String, Set<String>> firstAddress =
        firstAddressByKind.putIfAbsent(identifierKind, Map.entry(address, interfaceNames));
    if (firstAddress != null && Collections.disjoint(firstAddress.getValue(), interfaceNames)) {
      remarks.reportLeftOut(
          line,
          address,
          "it goes to another interface than "
              + firstAddress.getKey()
              + ": a node has only one here");
      return false;
    }
    return true;
  }
}

package dev.handoff.importer.draft;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Reports imported addresses that use a different network interface than the first address, because
 * a spec puts all addresses of a node on one interface.
 */
public final class NodeInterface {
  /**
   * The first address that was checked, with its interfaces. The key says how the interfaces are
   * identified: by device name or by cloud ID.
   */
  private final Map<String, Map.Entry<String, Set<String>>> firstAddressByKind = new HashMap<>();

  /**
   * Checks that an address uses the same network interface as the first address that was checked,
   * and adds a remark otherwise.
   *
   * @return false if the two addresses are known to use different interfaces
   */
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

package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.draft.TargetCloud;
import dev.handoff.importer.model.Configuration;

/**
 * Shared state of one conversion.
 *
 * @param from the configuration that is converted
 */
record Conversion(Configuration from, TargetCloud cloud, ImportedNames names, Remarks remarks) {

  /** Returns a conversion in which no name has been imported yet. */
  static Conversion start(Configuration from, TargetCloud cloud, Remarks remarks) {
    return new Conversion(from, cloud, new ImportedNames(remarks), remarks);
  }

  /** Reports the operation defaults that no operation inherits. */
  void reportOperationDefaults() {
    ConsumableSettings remaining =
        new ConsumableSettings("op_defaults", from.defaults().operations());
    remaining.take("timeout");
    remaining.take("on-fail");
    remaining
        .takeAll("record-pending"::equals)
        .dismissRest(remarks, "the status always shows pending operations");
    remaining.reportRest(remarks, name -> "operations have a timeout and on-fail");
  }

  /** Notes that order matters: groups of equal priority are placed in definition order. */
  void noteGroupOrder() {
    if (from.source() != Configuration.Format.CIB) {
      remarks.note(
          0,
          "the order of the groups",
          "crm and pcs sort them; list them in the order in which they should be placed");
    }
  }
}

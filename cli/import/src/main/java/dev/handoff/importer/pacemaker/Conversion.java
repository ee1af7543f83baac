package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.draft.TargetCloud;
import dev.handoff.importer.model.Configuration;

/**
 * Shared state of one conversion.
 *
 * @param configuration the configuration that is converted
 */
record Conversion(
    Configuration configuration, TargetCloud cloud, ImportedNames names, Remarks remarks) {

  /** Returns a conversion in which no name has been imported yet. */
  static Conversion start(Configuration configuration, TargetCloud cloud, Remarks remarks) {
    return new Conversion(configuration, cloud, new ImportedNames(remarks), remarks);
  }

  /** Reports the operation defaults that no operation inherits. */
  void reportOperationDefaults() {
    ConsumableSettings remaining =
        new ConsumableSettings("op_defaults", configuration.defaults().operations());
    remaining.take("timeout");
    remaining.take("on-fail");
    remaining
        .takeMatching("record-pending"::equals)
        .reportRemainingAsNotNeeded(remarks, "the status always shows pending operations");
    remaining.reportRemainingAsLeftOut(remarks, name -> "operations have a timeout and on-fail");
  }

  /** Notes that order matters: groups of equal priority are placed in definition order. */
  void addGroupOrderNote() {
    if (configuration.format() != Configuration.Format.CIB) {
      remarks.addNote(
          0,
          "the order of the groups",
          "crm and pcs sort them; list them in the order in which they should be placed");
    }
  }
}

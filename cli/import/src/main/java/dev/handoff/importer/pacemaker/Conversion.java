package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.draft.TargetCloud;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.util.List;

/**
 * The state that the converters share during one Pacemaker import.
 *
 * @param configuration the Pacemaker configuration that is being converted
 * @param fenceDevices the fence devices in use, which are none if fencing is disabled
 */
record Conversion(
    Configuration configuration,
    List<Primitive> fenceDevices,
    TargetCloud cloud,
    ImportedNames names,
    Remarks remarks) {

  /** Returns a conversion in which no name has been imported yet. */
  static Conversion start(Configuration configuration, TargetCloud cloud, Remarks remarks)
      throws MalformedConfigurationException {
    return new Conversion(
        configuration,
        FencingAndQuorum.findFenceDevices(configuration),
        cloud,
        new ImportedNames(remarks),
        remarks);
  }

  /**
   * Reports the {@code op_defaults} that are not imported, which are all except {@code timeout} and
   * {@code on-fail}.
   */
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

  /**
   * Adds a note that asks the operator to check the order of the groups, unless the input is a CIB.
   * Groups of equal priority are placed in the order of their definition, which crm output does not
   * preserve.
   */
  void addGroupOrderNote() {
    if (configuration.format() != Configuration.Format.CIB) {
      remarks.addNote(
          0,
          "the order of the groups",
          "crm sorts them; list them in the order in which they should be placed");
    }
  }
}

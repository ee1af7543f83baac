package dev.handoff.pacemaker.importer;

import dev.handoff.pacemaker.model.Configuration;

/**
 * What the parts of one conversion share.
 *
 * @param from the configuration that is converted
 */
record Conversion(Configuration from, TargetCloud cloud, Names names, Remarks findings) {

  Conversion(Configuration from, TargetCloud cloud, Remarks findings) {
    this(from, cloud, new Names(findings), findings);
  }

  /** Reports the defaults of operations that no operation takes over. */
  void leaveOperationDefaults() {
    ConsumableSettings claims = new ConsumableSettings("op_defaults", from.defaults().operations());
    claims.take("timeout");
    claims.take("on-fail");
    claims
        .takeAll("record-pending"::equals)
        .dismissRest(findings, "the status always shows pending operations");
    claims.leaveRest(findings, name -> "operations have a timeout and on-fail");
  }

  /** Among groups of the same priority the one that is defined first is placed first. */
  void tellOrder() {
    if (!from.source().equals(Configuration.CIB)) {
      findings.note(
          0,
          "the order of the groups",
          from.source() + " sorts them; bring them into the order in which to place them");
    }
  }
}

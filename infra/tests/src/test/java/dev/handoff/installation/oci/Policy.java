package dev.handoff.installation.oci;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Statements that hold together: Oracle's policies only allow, so any of them may. */
record Policy(List<PolicyStatement> statements) {

  /** The shipped files of these names. */
  static Policy of(List<String> files) {
    return new Policy(
        files.stream().flatMap(file -> OciPolicies.statements(file).stream()).toList());
  }

  /** Whether every permission that a call asks for is granted. */
  boolean allows(ApiCall call) {
    return refused(call).isEmpty();
  }

  /** The permissions that a call asks for and is not granted. */
  List<String> refused(ApiCall call) {
    return call.permissions().stream()
        .filter(permission -> statements.stream().noneMatch(each -> each.grants(permission, call)))
        .toList();
  }

  /** The same with another statement, or none, in the place of one. */
  Policy replacing(PolicyStatement statement, Stream<PolicyStatement> others) {
    List<PolicyStatement> all = new ArrayList<>(statements);
    all.remove(statement);
    others.forEach(all::add);
    return new Policy(all);
  }
}

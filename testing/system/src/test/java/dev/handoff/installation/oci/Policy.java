package dev.handoff.installation.oci;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A set of statements. Oracle's policies only allow, so one match is enough. */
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

  /** Returns a copy with one statement replaced or removed. */
  Policy replacing(PolicyStatement statement, Stream<PolicyStatement> others) {
    List<PolicyStatement> all = new ArrayList<>(statements);
    all.remove(statement);
    others.forEach(all::add);
    return new Policy(all);
  }
}

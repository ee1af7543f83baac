package dev.handoff.installation.oci;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Unrecorded calls from {@code calls.yaml}, by policy name.
 *
 * @param made by Oracle's own services
 * @param refused to everybody who has the policy
 */
record Calls(
    Map<String, List<Map<String, Object>>> made, Map<String, List<Map<String, Object>>> refused) {

  private static final Calls FILE = PermissionTable.load("calls.yaml", Calls.class);

  /** Returns the calls that Oracle's services make under this policy, if any. */
  static List<ApiCall> made(String policy) {
    return read(FILE.made, policy);
  }

  /** Returns the calls that this policy must deny. */
  static List<ApiCall> refused(String policy) {
    return read(FILE.refused, policy);
  }

  private static List<ApiCall> read(Map<String, List<Map<String, Object>>> section, String policy) {
    String subject = OciPolicies.statements(policy).getFirst().subject();
    List<ApiCall> calls = new ArrayList<>();
    for (Map<String, Object> call : section.getOrDefault(policy, List.of())) {
      Map<String, String> variables = new HashMap<>();
      call.forEach((name, value) -> {
        if (name.contains(".")) {
          variables.put(name, OciPolicies.filled(value.toString()));
        }
      });
      String operation = String.valueOf(call.get("operation"));
      calls.add(
          new ApiCall(
              subject,
              operation,
              permissions(operation, call.get("permissions")),
              compartment(String.valueOf(call.getOrDefault("in", "home"))),
              variables));
    }
    return calls;
  }

  private static Set<String> permissions(String operation, @Nullable Object given) {
    return given instanceof List<?> some
        ? Set.copyOf(some.stream().map(Object::toString).toList())
        : PermissionTable.askedBy(operation, Set.of());
  }

  private static String compartment(String name) {
    return switch (name) {
      case "home" -> OciPolicies.HOME;
      case "network" -> OciPolicies.NETWORK;
      case "others" -> OciPolicies.filled("${others}");
      default -> throw new IllegalArgumentException("calls.yaml: there is no compartment " + name);
    };
  }
}

package dev.handoff.installation.aws;

import dev.handoff.installation.Policies;
import dev.handoff.installation.iam.Policy;
import dev.handoff.installation.iam.Request;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What IAM is asked when one of the installation's roles sends a recorded request. */
record RoleRequest(String role, Request request) {

  /** The policies that each role has. Operators have the viewer's too. */
  static final Map<String, List<String>> ROLES =
      Map.of(
          "function", List.of("function", "fence", "pools"),
          "node", List.of("node"),
          "operator", List.of("operator", "viewer"));

  /** The shipped policies by their names. */
  static final Map<String, Policy> SHIPPED =
      Policies.NAMES.stream().collect(Collectors.toMap(name -> name, Policies::policy));

  /** IAM is not asked: "no permissions are required to perform this operation". */
  private static final String FREE = "sts:GetCallerIdentity";

  /** Returns what IAM is asked for these requests. */
  static Set<RoleRequest> of(List<RecordedRequest> requests, AwsOperations operations) {
    Authorization authorization = new Authorization(operations);
    Set<RoleRequest> asked = new LinkedHashSet<>();
    for (RecordedRequest request : requests) {
      operations
          .find(request)
          .filter(operation -> !operation.action().equals(FREE))
          .map(operation -> authorization.of(request, operation))
          .ifPresent(query -> asked.add(new RoleRequest(request.role(), query)));
    }
    return asked;
  }

  /** Returns the requests that these policies deny. */
  static Set<RoleRequest> refused(Set<RoleRequest> asked, Map<String, Policy> policies) {
    Set<RoleRequest> refused = new LinkedHashSet<>(asked);
    refused.removeIf(each ->
        each.policies().stream()
            .map(policies::get)
            .reduce(new Policy(List.of()), Policy::and)
            .allows(each.request()));
    return refused;
  }

  /** Returns the names of the role's policies. */
  List<String> policies() {
    return ROLES.getOrDefault(role, List.of());
  }
}

package dev.handoff.installation.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.installation.Policies;
import dev.handoff.installation.iam.Policy;
import dev.handoff.installation.iam.Statement;
import dev.handoff.manual.Excerpt;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Removes each permission from the shipped AWS policies. A recorded request must then be denied, or
 * the manual must explain the permission. It needs the recordings of all other shards.
 */
@Requires(Tool.MOTO)
class UnusedGrantsTest {

  private static final AwsOperations OPERATIONS = AwsOperations.read();
  private static final List<RecordedRequest> REQUESTS = RecordedRequest.all();
  private static final Set<RoleRequest> ASKED = RoleRequest.of(REQUESTS, OPERATIONS);

  /** Each action and each resource of each statement, with the policy that lacks it. */
  static Stream<Arguments> permissions() {
    return Policies.NAMES.stream()
        .flatMap(name ->
            Policies.policy(name).statements().stream()
                .flatMap(statement ->
                    Stream.concat(
                        statement.actions().stream()
                            .map(action ->
                                permission(name, statement, action, statement.without(action))),
                        statement.resources().stream()
                            .filter(resource -> statement.resources().size() > 1)
                            .map(resource ->
                                permission(
                                    name, statement, resource, statement.without(resource))))));
  }

  private static Arguments permission(
      String name, Statement statement, String part, Statement rest) {
    List<Statement> statements = new ArrayList<>(Policies.policy(name).statements());
    statements.set(statements.indexOf(statement), rest);
    Map<String, Policy> policies = new HashMap<>(RoleRequest.SHIPPED);
    policies.put(name, new Policy(statements));
    String brief = part.replaceFirst("^arn:([^:]*:){4}", "");
    return Arguments.of(name, statement.sid(), brief, policies);
  }

  /** The build fails when a permission that the product needs is removed. */
  @ParameterizedTest(name = "{0}, {1}: {2}")
  @MethodSource("permissions")
  void aPermissionIsNeededByARequestOrExplained(
      String policy, String sid, String part, Map<String, Policy> without) throws IOException {
    boolean needed =
        !RoleRequest.refused(ASKED, RoleRequest.SHIPPED)
            .containsAll(RoleRequest.refused(ASKED, without));
    boolean explained = explained(policy, sid).contains("`" + part + "`");

    assertTrue(
        needed || explained,
        "no recorded request needs it. If all shards have run, remove it, or explain it in docs/reference/permissions.md");
    assertFalse(
        needed && explained,
        "docs/reference/permissions.md says that no test needs it, but one does");
  }

  /** Its row in the page's table of permissions that no recorded request needs. */
  private static String explained(String policy, String sid) throws IOException {
    String row = "| `" + policy + "` | " + sid + " |";
    return Excerpt.UNUSED_AWS_GRANTS.lines().stream()
        .filter(line -> line.startsWith(row))
        .collect(Collectors.joining());
  }

  @Test
  @SuppressWarnings("SystemOut")
  void printsRequestsByRole() {
    Map<String, Set<String>> operations = new TreeMap<>();
    for (RecordedRequest request : REQUESTS) {
      OPERATIONS
          .find(request)
          .ifPresent(operation ->
              operations
                  .computeIfAbsent(request.role(), role -> new TreeSet<>())
                  .add(request.service() + ":" + operation.name()));
    }
    operations.forEach((role, names) ->
        System.out.println(role + " (" + names.size() + "): " + String.join(", ", names)));

    assertEquals(RoleRequest.ROLES.keySet(), operations.keySet());
  }
}

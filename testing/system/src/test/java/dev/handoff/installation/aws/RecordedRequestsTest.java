package dev.handoff.installation.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.installation.Policies;
import dev.handoff.installation.aws.AwsOperations.Operation;
import dev.handoff.installation.iam.Policy;
import dev.handoff.installation.iam.Questions;
import dev.handoff.installation.iam.Request;
import dev.handoff.installation.iam.Statement;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks every recorded AWS request against AWS's service models and the shipped policy of its
 * role. Local servers check neither. It needs the recordings of all modules at the full level,
 * where most calls go to moto.
 */
@Requires(Tool.MOTO)
class RecordedRequestsTest {

  /** The policies that each role has. Operators have the viewer's too. */
  private static final Map<String, List<String>> ROLES =
      Map.of(
          "function", List.of("function", "fence", "pools"),
          "node", List.of("node"),
          "operator", List.of("operator", "viewer"));

  /** IAM is not asked: "no permissions are required to perform this operation". */
  private static final String FREE = "sts:GetCallerIdentity";

  private static final AwsOperations OPERATIONS = AwsOperations.read();
  private static final Authorization AUTHORIZATION = new Authorization(OPERATIONS);

  /**
   * The title in docs/reference/permissions.md above the permissions that no recorded request
   * needs.
   */
  private static final String UNUSED = "### Permissions that no test asks for";

  private static final Map<String, Policy> SHIPPED =
      Policies.NAMES.stream().collect(Collectors.toMap(name -> name, Policies::policy));

  private static List<RecordedRequest> requests = List.of();
  private static Set<Question> questions = Set.of();

  /** An IAM check for a role. */
  private record Question(String role, Request request) {}

  @BeforeAll
  static void readsTheRecordings() {
    requests = RecordedRequest.all();
    questions = new LinkedHashSet<>();
    for (RecordedRequest request : requests) {
      OPERATIONS
          .find(request)
          .filter(operation -> !operation.action().equals(FREE))
          .map(operation -> AUTHORIZATION.of(request, operation))
          .ifPresent(query -> questions.add(new Question(request.role(), query)));
    }
  }

  @Test
  void awsKnowsEveryRequestWithAllItsParameters() {
    Set<String> faults = new TreeSet<>();
    for (RecordedRequest request : requests) {
      Optional<Operation> operation = OPERATIONS.find(request);
      if (operation.isEmpty()) {
        faults.add(
            "%s %s is not in aws-operations.json. If AWS has it, run aws_operations.py"
                .formatted(request.service(), request.operation()));
      } else {
        ParameterCheck.faults(OPERATIONS.service(request), operation.get()).stream()
            .map(fault -> request.service() + " " + fault)
            .forEach(faults::add);
      }
    }
    assertEquals("", String.join("\n", faults));
  }

  @Test
  void policiesAllowEveryRecordedRequest() {
    for (Question query : questions) {
      List<String> policies = ROLES.getOrDefault(query.role(), List.of());
      Questions.keep(policies.stream().map(Policies::document).toList(), query.request(), true);
    }

    assertEquals(Set.of(), refused(SHIPPED));
  }

  /** Returns the requests that these policies deny. */
  private static Set<Question> refused(Map<String, Policy> policies) {
    Set<Question> refused = new LinkedHashSet<>(questions);
    refused.removeIf(query ->
        ROLES.getOrDefault(query.role(), List.of()).stream()
            .map(policies::get)
            .reduce(new Policy(List.of()), Policy::and)
            .allows(query.request()));
    return refused;
  }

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
    Map<String, Policy> policies = new HashMap<>(SHIPPED);
    policies.put(name, new Policy(statements));
    String brief = part.replaceFirst("^arn:([^:]*:){4}", "");
    return Arguments.of(name, statement.sid(), brief, policies);
  }

  /** The build fails when a permission that the product needs is removed. */
  @ParameterizedTest(name = "{0}, {1}: {2}")
  @MethodSource("permissions")
  void aPermissionIsNeededByARequestOrExplained(
      String policy, String sid, String part, Map<String, Policy> without) throws IOException {
    boolean needed = !refused(SHIPPED).containsAll(refused(without));
    boolean explained = explained(policy, sid).contains("`" + part + "`");

    assertTrue(
        needed || explained,
        "no test sends a request that needs it: remove it, or explain it in docs/reference/permissions.md");
    assertFalse(
        needed && explained,
        "docs/reference/permissions.md says that no test needs it, but one does");
  }

  /** Its row in the page's table of permissions that no recorded request needs. */
  private static String explained(String policy, String sid) throws IOException {
    String page = Files.readString(Policies.root().resolve("docs/reference/permissions.md"));
    String row = "| `" + policy + "` | " + sid + " |";
    return page.substring(page.indexOf(UNUSED))
        .lines()
        .takeWhile(line -> !line.startsWith("## "))
        .filter(line -> line.startsWith(row))
        .collect(Collectors.joining());
  }

  @Test
  @SuppressWarnings("SystemOut")
  void printsRequestsByRole() {
    Map<String, Set<String>> operations = new TreeMap<>();
    for (RecordedRequest request : requests) {
      OPERATIONS
          .find(request)
          .ifPresent(operation ->
              operations
                  .computeIfAbsent(request.role(), role -> new TreeSet<>())
                  .add(request.service() + ":" + operation.name()));
    }
    operations.forEach((role, names) ->
        System.out.println(role + " (" + names.size() + "): " + String.join(", ", names)));

    assertEquals(ROLES.keySet(), operations.keySet());
  }
}

package dev.handoff.installation.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.installation.Policies;
import dev.handoff.installation.iam.Statement;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WildcardTest {

  /**
   * AWS lists resources for it, but its refusals name none: docs/reference/permissions.md explains
   * it.
   */
  private static final String RELEASE = "ec2:DisassociateAddress";

  static List<String> policies() {
    return Policies.NAMES;
  }

  @ParameterizedTest
  @MethodSource("policies")
  void aPolicyNamesResourcesWhereverAnActionHasSome(String policy) {
    AwsOperations aws = AwsOperations.read();

    List<String> tooWide =
        Policies.policy(policy).statements().stream()
            .filter(statement -> statement.resources().contains("*"))
            .map(Statement::actions)
            .flatMap(List::stream)
            .filter(action -> !action.equals(RELEASE) && !aws.resourceTypes(action).isEmpty())
            .toList();

    assertEquals(List.of(), tooWide);
  }
}

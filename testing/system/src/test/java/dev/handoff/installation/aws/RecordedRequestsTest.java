package dev.handoff.installation.aws;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.installation.Policies;
import dev.handoff.installation.aws.AwsOperations.Operation;
import dev.handoff.installation.iam.Questions;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Shards;
import dev.handoff.testing.Tool;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks every recorded AWS request against AWS's service models and the shipped policy of its
 * role. Local servers check neither. It runs after the other tests, whichever shards those were.
 */
@Requires(Tool.MOTO)
@Tag(Shards.EVERY_RUN)
class RecordedRequestsTest {

  private static final AwsOperations OPERATIONS = AwsOperations.read();

  private final List<RecordedRequest> requests = RecordedRequest.all();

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
    Set<RoleRequest> asked = RoleRequest.of(requests, OPERATIONS);
    for (RoleRequest each : asked) {
      Questions.keep(
          each.policies().stream().map(Policies::document).toList(), each.request(), true);
    }

    assertEquals(Set.of(), RoleRequest.refused(asked, RoleRequest.SHIPPED));
  }
}

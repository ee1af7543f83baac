package dev.handoff.commands.init;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.ui.CloudName;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwnTerraformTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"quickstart|[managed_policy_arns]", "pool|[managed_policy_arns, inline_policy]"})
  void theNodesRoleIgnoresThePoliciesThatHandoffAdds(String example, String ignored) {
    var read =
        (SpecResult.Valid)
            SpecReader.read(Path.of("../../infra/examples", example, "cluster.yaml"));

    String lines = OwnTerraform.renderLinesToAdd(CloudName.aws, read.spec());

    assertTrue(
        lines.contains(
            "# aws_iam_role of the nodes\nlifecycle { ignore_changes = " + ignored + " }\n"),
        lines);
  }
}

package dev.handoff.installation.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.manual.Excerpt;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.MotoServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manual's commands for a pager's alarms with the AWS CLI against moto. moto stores alarms
 * but does not evaluate them. {@code EmbeddedMetricsTest} checks that their metrics are published.
 */
@Requires({Tool.MOTO, Tool.AWS_CLI, Tool.BASH})
final class PagerAlarmsTest {

  private static final String TOPIC = "arn:aws:sns:eu-west-1:123456789012:pager";

  @TempDir private Path home = Path.of("");

  @Test
  void bothAlarmsTakeMissingDataAsHealthyAndReportTheirEnd() throws IOException {
    run(Excerpt.PAGER_ALARMS.text());

    String alarms =
        run(
            "aws cloudwatch describe-alarms --alarm-name-prefix handoff-shop --output text --query"
                + " 'MetricAlarms[].[MetricName,TreatMissingData,AlarmActions[0],OKActions[0]]'");

    assertEquals(
        List.of(
            String.join("\t", "PagedGroups", "notBreaching", TOPIC, TOPIC),
            String.join("\t", "UnprotectedGroups", "notBreaching", TOPIC, TOPIC)),
        alarms.lines().sorted().toList());
  }

  private String run(String script) throws IOException {
    var bash = new ProcessBuilder(Tool.BASH.path().toString(), "-euc", script);
    bash.environment().clear();
    bash.environment()
        .putAll(
            Map.of(
                "PATH",
                Tool.AWS_CLI.path().getParent() + ":" + System.getenv("PATH"),
                "HOME",
                home.toString(),
                "AWS_ENDPOINT_URL",
                MotoServer.shared().endpoint().toString(),
                "AWS_ACCESS_KEY_ID",
                "test",
                "AWS_SECRET_ACCESS_KEY",
                "test",
                "AWS_DEFAULT_REGION",
                "eu-west-1",
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "PAGER_TOPIC_ARN",
                TOPIC));
    Process process = bash.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.onExit().join().exitValue(), output);
    return output;
  }
}

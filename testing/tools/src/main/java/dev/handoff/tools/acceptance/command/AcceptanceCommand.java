package dev.handoff.tools.acceptance.command;

import dev.handoff.commands.installation.Deployment;
import dev.handoff.commands.installation.OciDeployment;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.json.Json;
import dev.handoff.tools.acceptance.AcceptancePage;
import dev.handoff.tools.acceptance.AcceptanceReport;
import dev.handoff.tools.acceptance.Checks;
import dev.handoff.tools.acceptance.Outputs;
import dev.handoff.tools.acceptance.ReportText;
import dev.handoff.tools.acceptance.Testbed;
import dev.handoff.tools.acceptance.aws.AwsTestbed;
import dev.handoff.tools.acceptance.oci.OciTestbed;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Proves on an account that failovers work there. */
@Command(
    name = "acceptance",
    description = {
      "Test real failovers in your own cloud account.",
      "First apply a Terraform module in infra/terraform/acceptance, which creates an installation"
          + " and two nodes in a separate network. The command causes failures there, measures the"
          + " failovers and writes a report. The exit code is 1 if a check fails.",
      "It removes nothing: run 'terraform destroy' afterwards. See docs/guides/acceptance.md."
    },
    footer = "handoff acceptance outputs.json")
public final class AcceptanceCommand extends BaseCommand {

  @Parameters(
      paramLabel = "OUTPUTS",
      description = "A file with what 'terraform output -json' prints for that module.")
  private Path file = Path.of("");

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      defaultValue = "handoff-acceptance",
      description = "The directory for the reports. Default: ${DEFAULT-VALUE}.")
  private Path folder = Path.of("");

  @Option(names = "--json", description = "Print the report as one JSON object.")
  private boolean json;

  private final Map<String, String> environment;

  public AcceptanceCommand(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws InvalidInputException, ClusterClientException {
    Outputs outputs = Outputs.read(file);
    try (Testbed testbed =
        outputs.deployment(Deployment::parse) instanceof OciDeployment
            ? OciTestbed.open(outputs, environment)
            : AwsTestbed.open(outputs, environment)) {
      createFolder();
      AcceptanceReport report = new Checks(testbed, new SystemTime(), this::progress).run();
      progress("The instances still cost money. Remove them with 'terraform destroy'.");
      return publish(report);
    }
  }

  private void createFolder() throws InvalidInputException {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new InvalidInputException(
          "%s: it cannot be used (%s); choose another --folder".formatted(folder, e));
    }
  }

  private void progress(String line) {
    err().println(line);
    err().flush();
  }

  private int publish(AcceptanceReport report) throws ClusterClientException {
    String text = String.join(System.lineSeparator(), ReportText.lines(report));
    out().println(json ? Json.write(report) : text);
    Path page = folder.resolve("report.html");
    try {
      Files.writeString(folder.resolve("report.txt"), text + System.lineSeparator());
      Files.writeString(folder.resolve("report.json"), Json.write(report));
      Files.writeString(page, AcceptancePage.html(report));
    } catch (IOException e) {
      throw new ClusterClientException("the report cannot be written: " + e, false);
    }
    progress("The report: " + page);
    return report.passed() ? ExitCode.DONE : ExitCode.FAILED;
  }
}

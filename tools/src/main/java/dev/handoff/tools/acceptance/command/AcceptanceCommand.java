package dev.handoff.tools.acceptance.command;

import dev.handoff.cli.BaseCommand;
import dev.handoff.cli.ExitCode;
import dev.handoff.cli.InvalidInputException;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.json.Json;
import dev.handoff.events.text.TimeText;
import dev.handoff.init.cost.Cost;
import dev.handoff.status.client.ClusterClientException;
import dev.handoff.tools.acceptance.Acceptance;
import dev.handoff.tools.acceptance.AcceptancePage;
import dev.handoff.tools.acceptance.AcceptanceReport;
import dev.handoff.tools.acceptance.ReportText;
import dev.handoff.tools.acceptance.Run;
import dev.handoff.tools.acceptance.Run.Phase;
import dev.handoff.tools.acceptance.RunFolder;
import dev.handoff.tools.acceptance.Site;
import dev.handoff.tools.acceptance.terraform.Terraform;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Proves on an account that failovers work there, and leaves nothing behind. */
@Command(
    name = "acceptance",
    description = {
      "Test real failovers in your own cloud account.",
      "Terraform creates an installation and two nodes in a separate network. The"
          + " command causes failures, measures the failovers, writes a report and removes"
          + " everything.",
      "It prints the expected cost first and creates nothing until you agree. The exit"
          + " code is 1 if a check fails."
    },
    footer = "handoff acceptance --region eu-central-1")
public final class AcceptanceCommand extends BaseCommand {

  private static final String NO_RUN = ": no unfinished run is there";

  @Mixin private final AcceptanceSite siteOptions;

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      defaultValue = "handoff-acceptance",
      description = "The directory for the state and the reports. Default: ${DEFAULT-VALUE}.")
  private Path folder = Path.of("handoff-acceptance");

  @Option(names = "--yes", description = "Create the resources without asking.")
  private boolean agreed;

  @ArgGroup private @Nullable RecoveryOptions recovery;

  @Option(names = "--json", description = "Print the report as one JSON object.")
  private boolean json;

  private final Map<String, String> environment;

  public AcceptanceCommand(Map<String, String> environment) {
    this.environment = environment;
    this.siteOptions = new AcceptanceSite(environment);
  }

  /** Options for a killed run. */
  static final class RecoveryOptions {
    @Option(names = "--resume", description = "Continue an interrupted run.")
    boolean resume;

    @Option(names = "--destroy", description = "Only remove what an interrupted run created.")
    boolean destroy;
  }

  @Override
  public Integer call() throws InvalidInputException, ClusterClientException {
    Path terraform =
        Terraform.find(environment)
            .orElseThrow(() ->
                new InvalidInputException(
                    "neither terraform nor tofu is on the PATH; install Terraform 1.9 or later:"
                        + " https://developer.hashicorp.com/terraform/install"));
    return recovery == null ? begin(terraform) : continueRun(terraform, recovery.destroy);
  }

  /** Starts a run. Leaves no folder if the input is invalid or the user declines. */
  private int begin(Path terraform) throws InvalidInputException, ClusterClientException {
    if (Files.exists(folder)) {
      try (RunFolder opened = RunFolder.open(folder)) {
        requireFinished(opened);
      }
    }
    Site site = siteOptions.site(null);
    Run run = Run.begin(site.target(), new SystemTime().now());
    if (!confirm(run, site)) {
      err().println("nothing was created");
      return ExitCode.BAD_INPUT;
    }
    try (RunFolder opened = RunFolder.open(folder)) {
      requireFinished(opened);
      return continueRun(
          opened.begin(run, site, siteOptions.infra()), site, opened, terraform, false);
    }
  }

  private int continueRun(Path terraform, boolean onlyRemove)
      throws InvalidInputException, ClusterClientException {
    if (!Files.exists(folder)) {
      throw new InvalidInputException(folder + NO_RUN);
    }
    try (RunFolder opened = RunFolder.open(folder)) {
      Run run = unfinished(opened).orElseThrow(() -> new InvalidInputException(folder + NO_RUN));
      return continueRun(run, siteOptions.site(run), opened, terraform, onlyRemove);
    }
  }

  private static Optional<Run> unfinished(RunFolder opened) throws InvalidInputException {
    return opened.read().filter(run -> run.phase() != Phase.REMOVED);
  }

  private void requireFinished(RunFolder opened) throws InvalidInputException {
    Optional<Run> found = unfinished(opened);
    if (found.isPresent()) {
      throw new InvalidInputException(
          "%s: the run %s is not over; --resume continues it, --destroy removes it"
              .formatted(folder, found.get().id()));
    }
  }

  /** Prints the plan and asks for confirmation. */
  private boolean confirm(Run run, Site site) throws InvalidInputException {
    Cost cost = site.hourlyCost();
    err()
        .printf(
            "This creates in %s, with the tag %s=%s:%n",
            run.target().describe(), Run.TAG, run.id());
    site.creates().forEach(line -> err().println("  - " + line));
    err()
        .printf(
            "It takes about %s. Everything is removed afterwards.%n",
            TimeText.span(site.expected()));
    err()
        .printf(
            Locale.ROOT,
            "Expected cost: at most %.2f USD, which is one whole hour (%s).%n",
            Math.ceil(cost.usd() * 100) / 100,
            cost.prices());
    for (Cost.Line line : cost.lines()) {
      err().printf(Locale.ROOT, "  %.3f  %s%n", line.usd(), line.what());
    }
    if (agreed) {
      return true;
    }
    err().print("Create it? [y/N] ");
    err().flush();
    try {
      String answer =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
      return answer != null && answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
    } catch (IOException e) {
      throw new InvalidInputException("cannot read the answer; use --yes: " + e);
    }
  }

  private int continueRun(Run run, Site site, RunFolder opened, Path terraform, boolean onlyRemove)
      throws InvalidInputException, ClusterClientException {
    if (!site.target().equals(run.target())) {
      throw new InvalidInputException(
          "the run %s is on %s, and this would be %s; choose the same account, region and endpoint"
              .formatted(run.id(), run.target().describe(), site.target().describe()));
    }
    Acceptance acceptance =
        new Acceptance(
            run,
            opened,
            site,
            terraform,
            new Acceptance.Progress(
                line -> {
                  err().println(line);
                  err().flush();
                },
                new SystemTime()));
    try (RemovalAtExit _ = new RemovalAtExit()) {
      Run ended = onlyRemove ? acceptance.remove() : acceptance.complete();
      return report(AcceptanceReport.of(ended, site), opened);
    } catch (ClusterClientException e) {
      throw new ClusterClientException(
          "%s%nSomething may be left; 'handoff acceptance --destroy --folder %s' removes it"
              .formatted(e.getMessage(), folder),
          e.kind());
    }
  }

  /** Interrupts the run on shutdown and waits until it has removed everything. */
  private static final class RemovalAtExit implements AutoCloseable {
    private final CountDownLatch finished = new CountDownLatch(1);
    private final Thread run = Thread.currentThread();

    RemovalAtExit() {
      Runtime.getRuntime().addShutdownHook(new Thread(this::interrupt, "removal-at-exit"));
    }

    private void interrupt() {
      run.interrupt();
      try {
        finished.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void close() {
      finished.countDown();
    }
  }

  private int report(AcceptanceReport report, RunFolder opened) throws ClusterClientException {
    String text = String.join(System.lineSeparator(), ReportText.lines(report));
    try {
      Files.writeString(opened.report("txt"), text + System.lineSeparator());
      Files.writeString(opened.report("json"), Json.write(report));
      Files.writeString(opened.report("html"), AcceptancePage.html(report));
    } catch (IOException e) {
      throw new ClusterClientException("the report cannot be written: " + e, false);
    }
    out().println(json ? Json.write(report) : text);
    err().println("The report: " + opened.report("html"));
    return report.passed() ? ExitCode.DONE : ExitCode.FAILED;
  }
}

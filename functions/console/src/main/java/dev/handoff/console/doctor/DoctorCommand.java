package dev.handoff.console.doctor;

import com.google.gson.JsonObject;
import dev.handoff.cli.ExitCode;
import dev.handoff.cli.InvalidInput;
import dev.handoff.cli.text.Timestamps;
import dev.handoff.console.connection.TargetOptions;
import dev.handoff.console.connection.TargetOptions.NoController;
import dev.handoff.console.installation.AwsInstallation;
import dev.handoff.console.installation.Installation;
import dev.handoff.console.installation.OciInstallation;
import dev.handoff.events.text.Kebab;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks an installation. */
@Command(
    name = "doctor",
    description = {
      "Find problems that would prevent a failover.",
      "The command checks an installation and suggests a fix for each problem. It"
          + " changes nothing. If you lack the permission for a check, it says so and does not"
          + " count a failure.",
      "The exit code is 1 if a check fails."
    },
    footer = "handoff doctor --deployment deployment.json")
public final class DoctorCommand implements Callable<Integer> {

  @Mixin private final TargetOptions connection;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  @Spec private CommandSpec command = CommandSpec.create();

  private final Map<Check.Outcome, Integer> counts = new EnumMap<>(Check.Outcome.class);

  public DoctorCommand(TargetOptions connection) {
    this.connection = connection;
  }

  @Override
  public Integer call() throws NoController, InvalidInput {
    try (Installation installation = connection.installation()) {
      String version = DoctorCommand.class.getPackage().getImplementationVersion();
      switch (installation) {
        case AwsInstallation aws ->
            new Doctor(aws, connection.cluster(), version, this::print).run();
        case OciInstallation oci ->
            new OciDoctor(oci, connection.cluster(), version, this::print).run();
      }
    }
    boolean ok = !counts.containsKey(Check.Outcome.FAIL);
    if (json) {
      JsonObject result = line("result");
      result.addProperty("ok", ok);
      out().println(result);
    } else {
      out()
          .printf(
              "%n%d ok, %d to look at, %d failed%n",
              counts.getOrDefault(Check.Outcome.OK, 0),
              counts.getOrDefault(Check.Outcome.WARN, 0),
              counts.getOrDefault(Check.Outcome.FAIL, 0));
    }
    return ok ? ExitCode.DONE : ExitCode.FAILED;
  }

  private void print(Check check) {
    counts.merge(check.outcome(), 1, Integer::sum);
    String outcome = Kebab.of(check.outcome());
    if (json) {
      JsonObject line = line("check");
      line.addProperty("area", check.area());
      line.addProperty("outcome", outcome);
      line.addProperty("found", check.found());
      if (check.fix() != null) {
        line.addProperty("fix", check.fix());
      }
      out().println(line);
    } else {
      out().printf("%-4s  %-11s  %s%n", outcome, check.area(), check.found());
      if (check.fix() != null) {
        out().printf("                   fix: %s%n", check.fix());
      }
    }
    out().flush();
  }

  private static JsonObject line(String event) {
    JsonObject line = new JsonObject();
    line.addProperty("at", Timestamps.iso(Instant.now()));
    line.addProperty("event", event);
    return line;
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }
}

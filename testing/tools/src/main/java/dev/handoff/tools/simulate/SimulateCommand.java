package dev.handoff.tools.simulate;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Places the resources of Pacemaker's CIBs. */
@Command(
    name = "simulate",
    description = {
      "Show where Handoff would place the resources of a CIB.",
      "A CIB is the configuration and state of a Pacemaker cluster, as 'pcs cluster"
          + " cib' prints it."
    },
    footer = "handoff simulate --cib cib.xml")
public final class SimulateCommand implements Callable<Integer> {

  @Option(
      names = "--cib",
      required = true,
      arity = "1..*",
      paramLabel = "FILE",
      description = "The CIB XML files, or directories that contain them.")
  private List<Path> files = new ArrayList<>();

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  @Spec private CommandSpec command = CommandSpec.create();

  @Override
  public Integer call() {
    Simulate simulate = new Simulate(Instant.now(), json);
    simulate.lines(files).forEach(command.commandLine().getOut()::println);
    return simulate.exitCode();
  }
}

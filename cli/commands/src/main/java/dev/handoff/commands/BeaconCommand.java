package dev.handoff.commands;

import dev.handoff.beacon.BeaconMain;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a node's beacon in this process. */
@Command(
    name = "beacon",
    description = {
      "Run the agent of a node in the foreground.",
      "On a real node, the handoff-beacon package runs the agent as a systemd service."
    },
    footer = "handoff beacon --config beacon.yaml")
final class BeaconCommand implements Callable<Integer> {

  @Option(
      names = "--config",
      required = true,
      paramLabel = "FILE",
      description = "The configuration file of the agent.")
  private Path config = Path.of("");

  @Override
  public Integer call() {
    return BeaconMain.run(List.of("--config", config.toString()));
  }
}

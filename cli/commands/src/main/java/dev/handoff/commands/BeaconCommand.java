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
      "Run the beacon (the node agent) in the foreground.",
      "You do not need this command on a production node, where the handoff-beacon package"
          + " runs the beacon as a systemd service. This command is not a stable interface, and"
          + " may change in any release."
    },
    footer = "handoff beacon --config beacon.yaml")
final class BeaconCommand implements Callable<Integer> {

  @Option(
      names = "--config",
      required = true,
      paramLabel = "FILE",
      description = "The configuration file of the beacon.")
  private Path config = Path.of("");

  @Override
  public Integer call() {
    return BeaconMain.run(List.of("--config", config.toString()));
  }
}

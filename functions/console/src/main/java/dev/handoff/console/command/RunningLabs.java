package dev.handoff.console.command;

import dev.handoff.console.command.Connection.NoController;
import dev.handoff.console.operator.OperatorVerb.BadInput;
import dev.handoff.console.remote.LabFile;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses among the labs that this user runs on this machine. */
final class RunningLabs {
  private RunningLabs() {}

  /** Returns the running labs, newest first. */
  static List<LabFile.Reach> all() throws NoController {
    try {
      return LabFile.running(LabFile.directory());
    } catch (IOException e) {
      throw new NoController(
          "what labs are running cannot be read from " + LabFile.directory() + ": " + e);
    }
  }

  /**
   * Returns the newest lab of a cluster.
   *
   * @param cluster null: of any cluster
   * @param changes whether the command changes something
   * @throws BadInput if no lab matches, or if several do and the command changes something
   */
  static LabFile.Reach choose(
      List<LabFile.Reach> running, @Nullable String cluster, boolean changes) throws BadInput {
    List<LabFile.Reach> matching =
        running.stream().filter(lab -> cluster == null || lab.cluster().equals(cluster)).toList();
    if (matching.isEmpty()) {
      throw new BadInput(
          "no lab of cluster '%s' is running, but of %s"
              .formatted(cluster, running.stream().map(LabFile.Reach::cluster).toList()));
    }
    if (changes && matching.size() > 1) {
      throw new BadInput(
          "nothing was changed: %d labs are running. Choose one with --cluster NAME, or with:%s"
              .formatted(
                  matching.size(),
                  matching.stream()
                      .map(lab ->
                          "\n  --endpoint %s  (cluster %s, process %d)"
                              .formatted(lab.url(), lab.cluster(), lab.pid()))
                      .collect(Collectors.joining())));
    }
    return matching.getFirst();
  }
}

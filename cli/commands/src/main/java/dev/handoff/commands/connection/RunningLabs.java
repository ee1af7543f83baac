package dev.handoff.commands.connection;

import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.lab.client.LabFile;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses among the labs that this user runs on this machine. */
public final class RunningLabs {
  private RunningLabs() {}

  /** Returns the running labs, newest first. */
  static List<LabFile.Endpoint> listNewestFirst() throws NoControllerException {
    try {
      return LabFile.listRunningLabs(LabFile.directory());
    } catch (IOException e) {
      throw new NoControllerException(
          "cannot list the running labs in " + LabFile.directory() + ": " + e);
    }
  }

  /**
   * Returns the newest running lab of a cluster.
   *
   * @param cluster the cluster's name, or null to accept a lab of any cluster
   * @param changesCluster whether the command changes the cluster, and so needs an unambiguous
   *     target
   * @throws InvalidInputException if no lab matches, or if several labs match and the command
   *     changes the cluster
   */
  public static LabFile.Endpoint chooseLab(
      List<LabFile.Endpoint> runningLabs, @Nullable String cluster, boolean changesCluster)
      throws InvalidInputException {
    List<LabFile.Endpoint> matching =
        runningLabs.stream()
            .filter(lab -> cluster == null || lab.cluster().equals(cluster))
            .toList();
    if (matching.isEmpty()) {
      throw new InvalidInputException(
          "no lab of cluster '%s' is running; running labs: %s"
              .formatted(cluster, runningLabs.stream().map(LabFile.Endpoint::cluster).toList()));
    }
    if (changesCluster && matching.size() > 1) {
      throw new InvalidInputException(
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

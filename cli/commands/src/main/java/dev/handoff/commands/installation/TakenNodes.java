package dev.handoff.commands.installation;

import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.events.Beat;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.ui.client.ClusterClientException;
import java.util.Map;
import java.util.Optional;

/**
 * Rejects a spec that lists the nodes of another cluster, for example because the cluster's name is
 * misspelt. On AWS, each instance has one DynamoDB item for its heartbeat, orders and plan. Both
 * clusters would write to that item, and removing either cluster would delete it.
 *
 * <p>Each heartbeat names its cluster, so the check does not have to read all clusters. The check
 * passes if the caller is not allowed to read the store.
 */
final class TakenNodes {
  private TakenNodes() {}

  /**
   * Checks that none of the spec's instances belongs to another cluster. Does nothing on Oracle
   * Cloud.
   *
   * @throws ClusterClientException if an instance sends heartbeats for another cluster whose spec
   *     still lists the instance
   */
  static void requireNoneInOtherCluster(Installation installation, ClusterSpec spec)
      throws ClusterClientException {
    if (!(installation instanceof AwsInstallation)) {
      return;
    }
    Map<String, NodeReading> readings = installation.channel().read(spec);
    for (NodeSpec node : spec.nodes()) {
      Optional<String> otherCluster =
          readings.get(node.name()) instanceof NodeReading.Malformed foreign
              ? parseClusterName(foreign.text())
                  .filter(name ->
                      !name.equals(spec.cluster())
                          && clusterContainsInstance(installation, name, node))
              : Optional.empty();
      if (otherCluster.isPresent()) {
        throw new ClusterClientException(
            ("nothing was changed: %s (%s) is a node of the cluster '%s', and this spec is for"
                    + " '%s'. Correct the name, or remove the node from '%3$s' first")
                .formatted(node.name(), node.instance(), otherCluster.get(), spec.cluster()),
            true);
      }
    }
  }

  private static Optional<String> parseClusterName(String beatJson) {
    try {
      return Optional.of(Json.read(beatJson, Beat.class).cluster());
    } catch (MalformedMessageException e) {
      return Optional.empty();
    }
  }

  private static boolean clusterContainsInstance(
      Installation installation, String cluster, NodeSpec node) {
    return installation.store().read(cluster) instanceof Reading.Found found
        && found.record().spec().nodes().stream()
            .anyMatch(
                listed -> listed.instance() != null && listed.instance().equals(node.instance()));
  }
}

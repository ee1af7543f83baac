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
 * Keeps a spec from taking the nodes of another cluster, as one with a misspelt name would. On AWS,
 * an instance has one item for its beat, orders and plan. Both clusters would write there, and the
 * removal of either would delete it.
 *
 * <p>The beats say which cluster to ask, so the check does not read all clusters. It finds nothing
 * if the caller may not read the store.
 */
final class TakenNodes {
  private TakenNodes() {}

  /**
   * Returns if no instance of the spec beats for another cluster that lists it.
   *
   * @throws ClusterClientException if one does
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

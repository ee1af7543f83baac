package dev.handoff.init;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The final message: what was written, what to check, and the three commands to run. */
final class NextSteps {

  static final String DEPLOYMENT = "deployment.json";

  private NextSteps() {}

  static String of(Path directory, ClusterSpec spec, List<String> notes) {
    String nodes = spec.nodes().stream().map(NodeSpec::name).collect(Collectors.joining(" "));
    String addresses = spec.addresses().map(Address::displayName).collect(Collectors.joining(", "));
    return """
    Wrote cluster.yaml, main.tf and terraform.tfvars in %1$s
    Cluster %2$s moves %3$s between these nodes: %4$s
    %5$s
    Run these three commands in that directory.

    1. Install the controller. If the output 'todo' lists commands, run them, too.
         terraform init && terraform apply &&
           (grep -q ^alerts: cluster.yaml || terraform output -raw alerts >> cluster.yaml) &&
           terraform output -json deployment > %6$s

    2. Start the beacons. Each node needs the handoff-beacon package first.
         for node in %4$s; do
           terraform output -raw node_setup | ssh "$node" sudo sh -s "$node"
         done

    3. Start the cluster. Handoff now moves the address, and starts and stops services.
         handoff apply cluster.yaml --deployment %6$s &&
           handoff doctor --deployment %6$s
    """
        .formatted(
            directory.toAbsolutePath().normalize(),
            spec.cluster(),
            addresses,
            nodes,
            notes.isEmpty() ? "" : "\nBefore you continue:\n- " + String.join("\n- ", notes) + "\n",
            DEPLOYMENT);
  }
}

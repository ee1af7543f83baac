package dev.handoff.commands.init;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.ui.CloudName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The final message: what was written, what to check, and the commands to run. */
final class NextSteps {

  private NextSteps() {}

  private static final String ENROLL =
      "handoff enroll                # installs the beacon on each node, by 'ssh NODE'";
  private static final String MEMBERS =
      "handoff enroll                # installs the beacon on today's members, by 'ssh PRIVATE-IP'";
  private static final String LATER_MEMBERS =
      "  handoff enroll --launch-template   # later members install it when they boot; replaces no instance\n";

  private static final String TERRAFORM =
      """
      terraform init
        terraform apply               # creates the controller; then confirm the subscription e-mail\
      """;

  private static final String OWN_STACK =
      """
      If a stack of your own (CloudFormation or CDK) says where the address points, an update of that
      resource can undo a failover. Give it 'DeletionPolicy: Retain', and then remove it from that stack.
      After an update of the nodes, 'handoff enroll' restores their tags and security groups.
      """;

  /** Returns the message for a new installation. */
  static String of(Path directory, CloudName cloud, ClusterSpec spec, List<String> notes) {
    String backend = Files.exists(directory.resolve(ProjectFiles.BACKEND)) ? " backend.tf," : "";
    String files = "cluster.yaml, main.tf," + backend + " terraform.tfvars and vendor/";
    return text(files, TERRAFORM, directory, ownTerraform(cloud, spec), spec, notes);
  }

  /** Returns the message for a new installation that SAM deploys. */
  static String ofStack(Path directory, ClusterSpec spec, List<String> notes) {
    String files = "cluster.yaml, samconfig.toml, beacon_settings.yaml and vendor/";
    String deploy =
        "sam deploy                    # creates the controller; then confirm the subscription e-mail";
    return text(files, deploy, directory, OWN_STACK, spec, notes);
  }

  /** Returns what the next steps will do to the user's own resources on AWS. */
  static List<String> changesOnAws(List<String> endpointTables) {
    List<String> notes = new ArrayList<>();
    if (!endpointTables.isEmpty()) {
      notes.add(
          "A node without a public IP cannot reach DynamoDB, so the installation adds a free gateway endpoint to %s. That resets open connections to DynamoDB from its subnets, and policies of other applications that rely on aws:SourceIp no longer match there."
              .formatted(String.join(", ", endpointTables)));
    }
    notes.add(
        "The installation adds a policy to the nodes' IAM roles. Every instance with such a role can then read all heartbeats and write to their table, so give the nodes a role of their own.");
    return notes;
  }

  /** Returns the message for a further cluster of an installation. */
  static String ofAdded(Path directory, CloudName cloud, ClusterSpec spec, List<String> notes) {
    String folder = "clusters/" + spec.cluster();
    String terraform =
        "terraform apply               # adds this cluster; the others go on serving\n  cd "
            + folder;
    String files = folder + "/cluster.yaml" + (spec.pools().isEmpty() ? "" : " and vendor/beacon/");
    return text(files, terraform, directory, ownTerraform(cloud, spec), spec, notes);
  }

  private static String ownTerraform(CloudName cloud, ClusterSpec spec) {
    return """
    If your own Terraform manages the nodes or the address, add these lines to it first.
    Otherwise its next apply can undo a failover, or replace the node that serves.

    """
        + OwnTerraform.additions(cloud, spec).indent(2);
  }

  private static String text(
      String files,
      String deploy,
      Path directory,
      String ownTools,
      ClusterSpec spec,
      List<String> notes) {
    String nodes =
        Stream.concat(
                spec.nodes().stream().map(NodeSpec::name),
                spec.pools().stream().map(pool -> "the instances of " + pool.autoScalingGroup()))
            .collect(Collectors.joining(", "));
    String addresses = spec.addresses().map(Address::displayName).collect(Collectors.joining(", "));
    return """
    Wrote %s in %s. Commit all changes there.
    Cluster %s moves %s between these nodes: %s
    %s
    %s
    Run these commands in that directory:

      %s
      %s
      handoff apply cluster.yaml    # starts the cluster, and adopts the node that serves
    """
            .formatted(
                files,
                directory.toAbsolutePath().normalize(),
                spec.cluster(),
                addresses,
                nodes,
                notes.isEmpty()
                    ? ""
                    : "\nBefore you continue:\n- " + String.join("\n- ", notes) + "\n",
                ownTools,
                deploy,
                spec.pools().isEmpty() ? ENROLL : MEMBERS)
        + (spec.pools().isEmpty() ? "" : LATER_MEMBERS);
  }
}

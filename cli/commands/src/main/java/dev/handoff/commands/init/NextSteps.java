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

/**
 * Builds the final message of {@code handoff init}, which lists the generated files, the warnings,
 * and the commands to run next.
 */
final class NextSteps {

  private NextSteps() {}

  private static final String ENROLL_NODES_STEP =
      "handoff enroll                # installs the beacon on each node, by 'ssh NODE'";
  private static final String ENROLL_MEMBERS_STEP =
      "handoff enroll                # installs the beacon on today's members, by 'ssh PRIVATE-IP'";
  private static final String LAUNCH_TEMPLATE_STEP =
      "  handoff enroll --launch-template   # later members install it when they boot; replaces no instance\n";

  private static final String TERRAFORM_STEPS =
      """
      terraform init
        terraform apply               # creates the controller; then confirm the subscription e-mail\
      """;

  private static final String USER_STACK_ADVICE =
      """
      If a stack of your own (CloudFormation or CDK) says where the address points, an update of that
      resource can undo a failover. Give it 'DeletionPolicy: Retain', and then remove it from that stack.
      After an update of the nodes, 'handoff enroll' restores their tags and security groups.
      """;

  /** Returns the next-steps message for a new installation that Terraform deploys. */
  static String forTerraformProject(
      Path directory, CloudName cloud, ClusterSpec spec, List<String> notes) {
    String backend = Files.exists(directory.resolve(ProjectFiles.BACKEND)) ? " backend.tf," : "";
    String files = "cluster.yaml, main.tf," + backend + " terraform.tfvars and vendor/";
    return formatMessage(
        files, TERRAFORM_STEPS, directory, adviceForUserTerraform(cloud, spec), spec, notes);
  }

  /** Returns the next-steps message for a new installation that SAM deploys. */
  static String forSamProject(Path directory, ClusterSpec spec, List<String> notes) {
    String files = "cluster.yaml, samconfig.toml, beacon_settings.yaml and vendor/";
    String deploy =
        "sam deploy                    # creates the controller; then confirm the subscription e-mail";
    return formatMessage(files, deploy, directory, USER_STACK_ADVICE, spec, notes);
  }

  /**
   * Returns notes that explain how the installation will change the user's existing route tables
   * and IAM roles on AWS.
   */
  static List<String> describeChangesOnAws(List<String> endpointTables) {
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

  /** Returns the next-steps message for a cluster that was added to an existing installation. */
  static String forAddedCluster(
      Path directory, CloudName cloud, ClusterSpec spec, List<String> notes) {
    String folder = "clusters/" + spec.cluster();
    String terraform =
        "terraform apply               # adds this cluster; the others go on serving\n  cd "
            + folder;
    String files = folder + "/cluster.yaml" + (spec.pools().isEmpty() ? "" : " and vendor/beacon/");
    return formatMessage(
        files, terraform, directory, adviceForUserTerraform(cloud, spec), spec, notes);
  }

  private static String adviceForUserTerraform(CloudName cloud, ClusterSpec spec) {
    return """
    If your own Terraform manages the nodes or the address, add these lines to it first.
    Otherwise its next apply can undo a failover, or replace the node that serves.

    """
        + OwnTerraform.renderLinesToAdd(cloud, spec).indent(2);
  }

  private static String formatMessage(
      String writtenFiles,
      String deploySteps,
      Path directory,
      String userToolsAdvice,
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
                writtenFiles,
                directory.toAbsolutePath().normalize(),
                spec.cluster(),
                addresses,
                nodes,
                notes.isEmpty()
                    ? ""
                    : "\nBefore you continue:\n- " + String.join("\n- ", notes) + "\n",
                userToolsAdvice,
                deploySteps,
                spec.pools().isEmpty() ? ENROLL_NODES_STEP : ENROLL_MEMBERS_STEP)
        + (spec.pools().isEmpty() ? "" : LAUNCH_TEMPLATE_STEP);
  }
}

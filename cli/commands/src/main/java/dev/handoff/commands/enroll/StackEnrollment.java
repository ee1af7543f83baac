package dev.handoff.commands.enroll;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import dev.handoff.aws.dynamodb.Tables;
import dev.handoff.commands.account.CloudAccount;
import dev.handoff.commands.installation.DeployedStack;
import dev.handoff.commands.stack.SamConfig;
import dev.handoff.commands.stack.StackSetup;
import dev.handoff.config.TextFiles;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.PlainText;
import dev.handoff.ui.Artifacts;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The extra steps of {@code handoff enroll} for an installation that was deployed with SAM: writing
 * deployment.json, tagging resources and granting the nodes their permissions. With Terraform, the
 * module aws-clusters performs these steps.
 *
 * @param report receives the name of a node or of the stack, and a progress message about it
 */
record StackEnrollment(
    ClusterSpec spec,
    DeployedStack stack,
    CloudAccount account,
    BiConsumer<String, String> report) {

  /**
   * Throws if the deployed stack does not support the spec, or if the spec names a resource of
   * another installation. This method changes nothing.
   */
  void requireCompatibleSpec() throws InvalidInputException, IOException {
    if (!spec.pools().isEmpty()) {
      throw new InvalidInputException(
          "a cluster with 'pools' needs Terraform; run 'handoff init' without --sam");
    }
    for (NodeSpec node : spec.nodes()) {
      if (node.instance() == null) {
        throw new InvalidInputException(
            "node %s in cluster.yaml has no 'instance'; add its ID".formatted(node.name()));
      }
    }
    LinkSpec link = spec.beat().link();
    if (link != null) {
      requireStackParameter(
          stack.outputs().containsKey(StackSetup.LINK_GROUP_OUTPUT),
          "link",
          "VpcId=" + account.primaryInterface(instanceId(spec.nodes().getFirst())).networkId());
      requireStackParameter(
          ("" + link.port()).equals(stack.parameters().get("LinkPort")),
          "link.port",
          "LinkPort=" + link.port());
    }
    requireStackParameter(
        spec.fence() == Fencing.NONE || "true".equals(stack.parameters().get("Fence")),
        "fence",
        "Fence=true");
    for (var tag :
        account.readInstallationTags(List.copyOf(Preflight.labelsById(spec).keySet())).entrySet()) {
      if (!tag.getValue().equals(stack.installationName())) {
        throw new InvalidInputException(
            "%s belongs to the installation '%s', whose failovers would stop working. Remove it there first; nothing was changed."
                .formatted(tag.getKey(), PlainText.line(tag.getValue(), 100)));
      }
    }
  }

  private static void requireStackParameter(boolean isSet, String specKey, String parameter)
      throws InvalidInputException {
    if (!isSet) {
      throw new InvalidInputException(
          "'%s' in cluster.yaml needs \"%s\" among the parameter_overrides of %s. Add it, and run 'sam deploy' first."
              .formatted(specKey, parameter, SamConfig.FILE));
    }
  }

  /**
   * Writes deployment.json into the directory, with the same JSON fields that Terraform would
   * write.
   *
   * @throws InvalidInputException if a beacon would refuse the settings
   */
  void writeDeployment(Path directory) throws InvalidInputException, IOException {
    Path file = directory.resolve(SamConfig.BEACON_SETTINGS);
    var settings =
        new BeaconSettings(file.toString(), Files.exists(file) ? TextFiles.read(file) : "");
    Map<String, String> beacons = new TreeMap<>();
    for (NodeSpec node : spec.nodes()) {
      String heading =
          "# Node %s of %s. To change this file, edit beacon_settings.yaml.\n"
              .formatted(node.name(), stack.installationName());
      beacons.put(node.name(), heading + settings.mergedInto(renderBeaconConfig(node)));
    }
    Gson gson = new GsonBuilder().disableHtmlEscaping().create();
    JsonObject json = gson.toJsonTree(stack.deployment()).getAsJsonObject();
    json.addProperty("enrolls", spec.cluster());
    // Prefer the deployed stack's version to this CLI's version. Otherwise, if an upgrade was never
    // deployed or was rolled back, the beacons would become newer than the function.
    json.addProperty(
        "version", stack.outputs().getOrDefault(DeployedStack.VERSION_OUTPUT, Artifacts.version()));
    json.addProperty("attachment", stack.installationName() + "-node");
    json.add("beacons", gson.toJsonTree(beacons));
    Files.writeString(directory.resolve(DeploymentFile.NAME), gson.toJson(json) + "\n");
  }

  private String renderBeaconConfig(NodeSpec node) {
    return """
    cluster: "%s"
    node: "%s"
    state-directory: /var/lib/handoff
    transport: {type: dynamodb, table: %s, region: %s}
    """
        .formatted(
            spec.cluster(),
            node.name(),
            new Tables(stack.installationName()).nodes(),
            stack.deployment().region());
  }

  /**
   * Tags every resource that the controller must be able to change, and grants the given nodes
   * their permissions. The tag is removed from resources that are neither in cluster.yaml nor in
   * any applied spec.
   */
  void grantPermissions(List<NodeSpec> nodes) throws IOException {
    StackSetup setup = account.stackSetup();
    Set<String> ids = resourceIdsToTag(spec);
    setup.readAppliedSpecs(stack).forEach(applied -> ids.addAll(resourceIdsToTag(applied)));
    setup.tagResourcesAndProtectTables(stack, resourceIdsToTag(spec));
    setup.untagAllBut(stack, ids);
    report.accept(stack.installationName(), "may change " + String.join(", ", ids));
    for (NodeSpec node : nodes) {
      if (spec.beat().link() != null) {
        setup.addLinkSecurityGroup(stack, account.primaryInterface(instanceId(node)).id());
      }
      for (String role : setup.attachNodePolicy(stack, instanceId(node))) {
        report.accept(node.name(), "its role " + role + " may now send heartbeats");
      }
    }
  }

  private static Set<String> resourceIdsToTag(ClusterSpec spec) {
    Set<String> ids = new TreeSet<>(Preflight.labelsById(spec).keySet());
    // Tag instances only if fencing is enabled, because the tag allows the controller to power an
    // instance off.
    ids.removeIf(id -> id.startsWith("i-") && spec.fence() == Fencing.NONE);
    return ids;
  }

  /**
   * Reverts all changes of {@link #grantPermissions} if the installation has no cluster left. If
   * any cluster remains, even one from another project directory, only the given nodes lose their
   * tags and the peer link's security group.
   */
  void revokePermissions(List<NodeSpec> nodes) throws IOException {
    StackSetup setup = account.stackSetup();
    List<String> clusters =
        setup.readAppliedSpecs(stack).stream().map(ClusterSpec::cluster).toList();
    if (clusters.isEmpty()) {
      setup.releaseAll(stack);
      report.accept(
          stack.installationName(),
          "nothing depends on the stack any more; remove it with 'sam delete'");
      return;
    }
    Set<String> ids = new HashSet<>();
    for (NodeSpec node : nodes) {
      ids.addAll(List.of(instanceId(node), account.primaryInterface(instanceId(node)).id()));
      ids.add(node.networkInterface());
    }
    setup.releaseNode(stack, ids);
    report.accept(
        stack.installationName(),
        "keeps its permissions for the cluster " + String.join(", ", clusters));
  }

  private static String instanceId(NodeSpec node) {
    return String.valueOf(node.instance());
  }
}

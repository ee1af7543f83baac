package dev.handoff.commands.enroll;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import dev.handoff.commands.pool.MemberNeeds;
import dev.handoff.config.TextFiles;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of deployment.json that is needed to enroll the nodes. The file is written by the
 * Terraform that {@code handoff init} generates, or by {@link StackEnrollment} for a SAM stack.
 *
 * @param cluster the cluster that the nodes join
 * @param version the Handoff version of the deployed function and Terraform modules
 * @param attachment the instance profile or security group that {@code CloudAccount.attach} gives
 *     each node, or null if none is needed
 * @param beaconConfigs the content of beacon.yaml, keyed by node name
 * @param memberNeeds the launch settings for pool members, or null if the cluster has no pool
 */
record DeploymentFile(
    String cluster,
    CloudName cloud,
    String region,
    String version,
    @Nullable String attachment,
    Map<String, String> beaconConfigs,
    @Nullable MemberNeeds memberNeeds) {

  static final String NAME = "deployment.json";

  private record Members(
      @Nullable String cloud,
      @Nullable String region,
      @Nullable String enrolls,
      @Nullable String version,
      @Nullable String attachment,
      @Nullable Map<String, String> beacons,
      @Nullable MemberNeeds launch) {}

  /**
   * Reads deployment.json. A file that was written for a different cluster is rejected, because the
   * nodes would join the wrong cluster.
   */
  static DeploymentFile read(Path file, String cluster) throws InvalidInputException, IOException {
    String remedy =
        "Run 'terraform apply' first. If it ran on another machine, save the output of this as that"
            + " file: terraform output -json deployments | jq '.[\"%s\"]'".formatted(cluster);
    Members fields;
    try {
      fields = new Gson().fromJson(TextFiles.read(file), Members.class);
    } catch (NoSuchFileException _) {
      throw new InvalidInputException(file.toAbsolutePath() + " is missing. " + remedy);
    } catch (JsonParseException _) {
      fields = null;
    }
    if (fields == null
        || fields.region == null
        || fields.version == null
        || fields.beacons == null) {
      throw new InvalidInputException(
          file + " is not the output 'deployment' of the Terraform that 'handoff init' writes");
    }
    if (fields.enrolls != null && !fields.enrolls.equals(cluster)) {
      throw new InvalidInputException(
          "%s is for the cluster %s, but cluster.yaml describes %s. %s"
              .formatted(file.toAbsolutePath(), fields.enrolls, cluster, remedy));
    }
    CloudName cloud = "oci".equals(fields.cloud) ? CloudName.oci : CloudName.aws;
    return new DeploymentFile(
        cluster,
        cloud,
        fields.region,
        fields.version,
        fields.attachment,
        fields.beacons,
        fields.launch);
  }

  MemberNeeds requireMemberNeeds() throws IOException {
    if (memberNeeds == null) {
      throw new IOException("Terraform does not know the pool yet. Run 'terraform apply' first.");
    }
    return memberNeeds;
  }

  String requireBeaconConfig(NodeSpec node) throws IOException {
    String text = beaconConfigs.get(node.isPoolMember() ? "auto" : node.name());
    if (text == null) {
      throw new IOException("Terraform does not know this node yet. Run 'terraform apply' first.");
    }
    return text;
  }
}

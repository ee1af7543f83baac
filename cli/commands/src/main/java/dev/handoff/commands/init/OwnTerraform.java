package dev.handoff.commands.init;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.CloudName;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Generates the {@code ignore_changes} lines that users must add to their own Terraform, so that it
 * does not revert the attributes that Handoff changes.
 */
final class OwnTerraform {

  private static final String AWS_INSTANCE = "aws_instance of every node";
  private static final String AWS_INTERFACE = "aws_network_interface of every node";
  private static final String AWS_ROLE = "aws_iam_role of the nodes";
  private static final String OCI_INSTANCE = "oci_core_instance of every node";
  private static final String ALL = "all";

  private final Map<String, Set<String>> ignoredArgumentsByBlock = new LinkedHashMap<>();

  private OwnTerraform() {}

  /**
   * Returns the lines that the user must add to existing Terraform blocks. Each line is preceded by
   * a comment that names its block.
   */
  static String renderLinesToAdd(CloudName cloud, ClusterSpec spec) {
    OwnTerraform own = new OwnTerraform();
    StringBuilder text = new StringBuilder();
    boolean hasPeerLink = spec.beat().link() != null;
    if (cloud == CloudName.aws) {
      text.append("# provider \"aws\"\nignore_tags { keys = [\"handoff\"] }\n");
      spec.addresses().forEach(own::addIgnoreRulesForAws);
      if (hasPeerLink) {
        own.addIgnoreRule(AWS_INSTANCE, "vpc_security_group_ids");
        own.addIgnoreRule(AWS_INTERFACE, "security_groups");
      }
      // Without these, a role that lists its policies would lose the one for heartbeats, and the
      // inline policy with which a pool's members download the beacon.
      own.addIgnoreRule(AWS_ROLE, "managed_policy_arns");
      if (!spec.pools().isEmpty()) {
        own.addIgnoreRule(AWS_ROLE, "inline_policy");
      }
    } else {
      spec.addresses().forEach(own::addIgnoreRulesForOci);
      if (hasPeerLink) {
        own.addIgnoreRule(OCI_INSTANCE, "create_vnic_details[0].nsg_ids");
      }
    }
    if (spec.nodes().isEmpty()) {
      own.ignoredArgumentsByBlock.keySet().removeAll(List.of(AWS_INSTANCE, AWS_INTERFACE));
    }
    own.ignoredArgumentsByBlock.forEach((block, arguments) ->
        text.append(
            "# %s\nlifecycle { ignore_changes = %s }\n"
                .formatted(block, arguments.contains(ALL) ? ALL : arguments)));
    if (spec.addresses().anyMatch(Address.ElasticIp.class::isInstance)) {
      text.append(
          "# aws_eip_association cannot ignore a move: 'terraform state rm' it, and delete its block\n");
    }
    if (!spec.pools().isEmpty()) {
      text.append(
          "# aws_launch_template: before the last command, add the values of 'terraform output -json launch_template'\n");
    }
    return text.toString();
  }

  private void addIgnoreRulesForAws(Address address) {
    switch (address) {
      case Address.ElasticIp _ -> {
        // Ignore associate_public_ip_address, because the AWS provider reads it as 'true' whenever
        // the instance has a public IP, and would replace the instance to set it back to 'false'.
        addIgnoreRule(AWS_INSTANCE, "associate_public_ip_address");
        addIgnoreRule("aws_eip", "instance", "network_interface", "associate_with_private_ip");
      }
      case Address.PrivateIp _ -> {
        addIgnoreRule(AWS_INSTANCE, "secondary_private_ips");
        addIgnoreRule(AWS_INTERFACE, "private_ips", "private_ip_list", "private_ips_count");
      }
      case Address.Route _ -> {
        addIgnoreRule("aws_route", "network_interface_id", "nat_gateway_id");
        addIgnoreRule("aws_route_table, if it has route blocks", "route");
      }
      case Address.PublicIp _ -> {}
    }
  }

  /**
   * Adds the {@code ignore_changes} rules for an address on Oracle Cloud.
   *
   * <p>All arguments of the address's resource must be ignored. With every update, Oracle's
   * provider sends the assignment that the address had at the time of {@code terraform plan},
   * without an ETag. Even a plan that changes only a tag could therefore undo a failover.
   */
  private void addIgnoreRulesForOci(Address address) {
    switch (address) {
      case Address.PrivateIp _ -> addIgnoreRule("oci_core_private_ip", ALL);
      case Address.PublicIp ip -> {
        addIgnoreRule("oci_core_public_ip", ALL);
        ip.secondaryPrivateIp().ifPresent(this::addIgnoreRulesForOci);
        // Ignore assign_public_ip, because setting it back to 'false' deletes the public IP of the
        // primary private IP, even if that public IP is reserved.
        addIgnoreRule(OCI_INSTANCE, "create_vnic_details[0].assign_public_ip");
      }
      case Address.Route _ -> addIgnoreRule("oci_core_route_table", ALL);
      case Address.ElasticIp _ -> {}
    }
  }

  private void addIgnoreRule(String terraformBlock, String... arguments) {
    ignoredArgumentsByBlock
        .computeIfAbsent(terraformBlock, _ -> new LinkedHashSet<>())
        .addAll(List.of(arguments));
  }
}

package dev.handoff.commands.init;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.CloudName;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the user's own Terraform must ignore, because Handoff changes it. */
final class OwnTerraform {

  private static final String AWS_INSTANCE = "aws_instance of every node";
  private static final String AWS_INTERFACE = "aws_network_interface of every node";
  private static final String OCI_INSTANCE = "oci_core_instance of every node";
  private static final String ALL = "all";

  private final Map<String, Set<String>> ignoredArgumentsByBlock = new LinkedHashMap<>();

  private OwnTerraform() {}

  /** Returns two lines for each block: a comment that names it, and the line to put into it. */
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
        // The provider reads any public IP as 'true', and replaces the instance to make it 'false'.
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
   * Each update by Oracle's provider sends the place that the address had when the plan was made,
   * without an ETag. So a plan that changes only a tag would undo a failover, unless all is
   * ignored.
   */
  private void addIgnoreRulesForOci(Address address) {
    switch (address) {
      case Address.PrivateIp _ -> addIgnoreRule("oci_core_private_ip", ALL);
      case Address.PublicIp ip -> {
        addIgnoreRule("oci_core_public_ip", ALL);
        ip.secondaryPrivateIp().ifPresent(this::addIgnoreRulesForOci);
        // A change to 'false' deletes the public IP of the primary private IP, even a reserved one.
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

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

  private static final String INSTANCE = "aws_instance of every node";
  private static final String INTERFACE = "aws_network_interface of every node";
  private static final String OCI_INSTANCE = "oci_core_instance of every node";
  private static final String ALL = "all";

  private final Map<String, Set<String>> ignored = new LinkedHashMap<>();

  private OwnTerraform() {}

  /** Returns two lines for each block: a comment that names it, and the line to put into it. */
  static String additions(CloudName cloud, ClusterSpec spec) {
    OwnTerraform own = new OwnTerraform();
    StringBuilder text = new StringBuilder();
    boolean linked = spec.beat().link() != null;
    if (cloud == CloudName.aws) {
      text.append("# provider \"aws\"\nignore_tags { keys = [\"handoff\"] }\n");
      spec.addresses().forEach(own::onAws);
      if (linked) {
        own.ignore(INSTANCE, "vpc_security_group_ids");
        own.ignore(INTERFACE, "security_groups");
      }
    } else {
      spec.addresses().forEach(own::onOci);
      if (linked) {
        own.ignore(OCI_INSTANCE, "create_vnic_details[0].nsg_ids");
      }
    }
    if (spec.nodes().isEmpty()) {
      own.ignored.keySet().removeAll(List.of(INSTANCE, INTERFACE));
    }
    own.ignored.forEach((block, arguments) ->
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

  private void onAws(Address address) {
    switch (address) {
      case Address.ElasticIp _ -> {
        // The provider reads any public IP as 'true', and replaces the instance to make it 'false'.
        ignore(INSTANCE, "associate_public_ip_address");
        ignore("aws_eip", "instance", "network_interface", "associate_with_private_ip");
      }
      case Address.PrivateIp _ -> {
        ignore(INSTANCE, "secondary_private_ips");
        ignore(INTERFACE, "private_ips", "private_ip_list", "private_ips_count");
      }
      case Address.Route _ -> {
        ignore("aws_route", "network_interface_id", "nat_gateway_id");
        ignore("aws_route_table, if it has route blocks", "route");
      }
      case Address.PublicIp _ -> {}
    }
  }

  /**
   * Each update by Oracle's provider sends the place that the address had when the plan was made,
   * without an ETag. So a plan that changes only a tag would undo a failover, unless all is
   * ignored.
   */
  private void onOci(Address address) {
    switch (address) {
      case Address.PrivateIp _ -> ignore("oci_core_private_ip", ALL);
      case Address.PublicIp ip -> {
        ignore("oci_core_public_ip", ALL);
        ip.carrier().ifPresent(this::onOci);
        // A change to 'false' deletes the public IP of the primary private IP, even a reserved one.
        ignore(OCI_INSTANCE, "create_vnic_details[0].assign_public_ip");
      }
      case Address.Route _ -> ignore("oci_core_route_table", ALL);
      case Address.ElasticIp _ -> {}
    }
  }

  private void ignore(String block, String... arguments) {
    ignored.computeIfAbsent(block, _ -> new LinkedHashSet<>()).addAll(List.of(arguments));
  }
}

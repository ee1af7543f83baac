package dev.handoff.importer.draft;

import dev.handoff.importer.model.Entry;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The cloud that an imported spec will run on. It determines the format of placeholder IDs. */
public enum TargetCloud {
  AWS,
  OCI;

  /** Returns OCI if any resource uses an Oracle Cloud resource agent, and otherwise AWS. */
  public static TargetCloud inferFromAgents(List<Entry> resources) {
    boolean oci =
        resources.stream()
            .flatMap(Entry::primitives)
            .anyMatch(p -> p.agent().type().toLowerCase(Locale.ROOT).startsWith("oci"));
    return oci ? OCI : AWS;
  }

  /**
   * Returns the name of the unsupported cloud that a resource agent or CLI tool belongs to, or null
   * if the program belongs to no such cloud.
   */
  public static @Nullable String findUnsupportedCloud(String program) {
    return switch (program.replaceFirst("^fence_", "").split("[-_]", 2)[0]) {
      case "azure", "az" -> "Azure";
      case "gcp", "gce", "gcloud" -> "Google Cloud";
      case "aliyun" -> "Alibaba Cloud";
      case "openstack" -> "OpenStack";
      case "powervs", "ibmcloud" -> "IBM Cloud";
      case "hcloud" -> "Hetzner Cloud";
      case "doctl" -> "DigitalOcean";
      default -> null;
    };
  }

  /**
   * Returns placeholder fields for a node's instance ID and network interface ID, which the
   * operator must fill in.
   */
  public List<Field> nodePlaceholders(String node) {
    return List.of(
        Field.placeholder("instance", instanceIdPlaceholder(node), "the machine of " + node),
        Field.placeholder(
            "interface", interfaceIdPlaceholder(node), "where addresses go on " + node));
  }

  private String instanceIdPlaceholder(String node) {
    return (this == AWS ? "i-FILL-IN-" : "ocid1.instance.FILL-IN-") + node;
  }

  private String interfaceIdPlaceholder(String node) {
    return (this == AWS ? "eni-FILL-IN-" : "ocid1.vnic.FILL-IN-") + node;
  }

  /** Returns a placeholder for the route table of an address. */
  public String routeTableIdPlaceholder(String address) {
    return (this == AWS ? "rtb-FILL-IN-" : "ocid1.routetable.FILL-IN-") + address;
  }
}

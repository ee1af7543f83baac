package dev.handoff.controller.record;

/**
 * Describes a network interface whose source/destination check is on, and the fix. The cloud
 * accepts a route to such an interface, but then drops the routed traffic, which no monitor on the
 * node can see. Status, alerts, dry runs and {@code handoff doctor} all use these texts.
 *
 * @param networkInterface the ID of the EC2 interface, or of the VNIC on Oracle Cloud
 */
public record SourceCheck(String node, String networkInterface) {

  /** Returns what is wrong, and where. */
  public String problem() {
    return "%s of %s drops routed traffic: its source/destination check is on"
        .formatted(networkInterface, node);
  }

  /**
   * Returns how to turn the check off. The advice includes the Terraform setting, because Terraform
   * turns the check on by default and would undo the command.
   */
  public String remedy() {
    boolean isOnAws = networkInterface.startsWith("eni-");
    return "run '%s %s', and set '%s' if Terraform manages the node"
        .formatted(
            isOnAws
                ? "aws ec2 modify-network-interface-attribute --no-source-dest-check --network-interface-id"
                : "oci network vnic update --skip-source-dest-check true --vnic-id",
            networkInterface,
            isOnAws ? "source_dest_check = false" : "skip_source_dest_check = true");
  }

  /** Returns the problem, followed by its remedy. */
  public String describe() {
    return problem() + "; " + remedy();
  }
}

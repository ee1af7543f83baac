package dev.handoff.commands.pool;

import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.GroupIdentifier;

/**
 * Adds or removes one security group of a network interface, and keeps the interface's other
 * groups. Both methods read and rewrite the whole list, because EC2 has no call for a single group.
 * They propagate the SDK's exceptions.
 */
public record SecurityGroups(Ec2Client ec2, String networkInterface) {

  /** Adds the security group to the network interface, unless it is already attached. */
  public void add(String group) {
    List<String> groups = readAttachedGroupIds();
    if (!groups.contains(group)) {
      groups.add(group);
      replaceAttachedGroups(groups);
    }
  }

  /** Removes the security group from the network interface, if it is attached. */
  public void remove(String group) {
    List<String> groups = readAttachedGroupIds();
    if (groups.remove(group)) {
      replaceAttachedGroups(groups);
    }
  }

  private List<String> readAttachedGroupIds() {
    List<String> groups = new ArrayList<>();
    ec2.describeNetworkInterfaces(r -> r.networkInterfaceIds(networkInterface))
        .networkInterfaces()
        .forEach(
            found -> found.groups().stream().map(GroupIdentifier::groupId).forEach(groups::add));
    return groups;
  }

  private void replaceAttachedGroups(List<String> groups) {
    ec2.modifyNetworkInterfaceAttribute(r -> r.networkInterfaceId(networkInterface).groups(groups));
  }
}

package dev.handoff.commands.pool;

import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.GroupIdentifier;

/**
 * Adds a security group to a network interface, or removes it, and keeps the others. EC2 has only a
 * call that replaces the whole list. Both methods throw the SDK's exceptions.
 */
public record SecurityGroups(Ec2Client ec2, String networkInterface) {

  /** Adds the group, unless the interface has it. */
  public void add(String group) {
    List<String> groups = readAttachedGroupIds();
    if (!groups.contains(group)) {
      groups.add(group);
      replaceAttachedGroups(groups);
    }
  }

  /** Removes the group, if the interface has it. */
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

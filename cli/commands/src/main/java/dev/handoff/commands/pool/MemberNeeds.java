package dev.handoff.commands.pool;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings that an instance of an Auto Scaling group needs to become a node. The Terraform code
 * that {@code handoff init} generates provides all of them.
 *
 * @param installation the value of the tag {@code handoff}
 * @param userData the script that installs and starts the beacon
 * @param packageCheck a script that only downloads and checks the beacon's package
 * @param securityGroup the ID of the peer link's security group, or null if the cluster has no peer
 *     link
 * @param profiles the names of the instance profiles that have a node's permissions. The first is
 *     the installation's own profile, which is given to instances without a profile
 */
public record MemberNeeds(
    String installation,
    String userData,
    String packageCheck,
    @Nullable String securityGroup,
    List<String> profiles) {

  public MemberNeeds {
    profiles = List.copyOf(profiles);
  }
}

package dev.handoff.commands.pool;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What makes an instance of an Auto Scaling group a node. The Terraform of {@code handoff init}
 * provides all of it.
 *
 * @param installation the value of the tag {@code handoff}
 * @param userData the script that installs and starts the beacon
 * @param packageCheck a script that only downloads and checks the beacon's package
 * @param securityGroup the ID of the peer link's group; null: there is no link
 * @param profiles the names of the instance profiles that have a node's permissions. The first is
 *     the installation's own, for instances that have none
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

package dev.handoff.commands.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.model.LaunchTemplateBlockDeviceMapping;
import software.amazon.awssdk.services.ec2.model.LaunchTemplateInstanceNetworkInterfaceSpecification;
import software.amazon.awssdk.services.ec2.model.ResponseLaunchTemplateData;

final class TemplateDataTest {

  private static final MemberNeeds NEEDS =
      new MemberNeeds("prod", "# Sets up a Handoff node.\n", "", "sg-link", List.of("prod-node"));

  private static TemplateData template(Consumer<ResponseLaunchTemplateData.Builder> content) {
    return TemplateData.of(ResponseLaunchTemplateData.builder().applyMutation(content).build());
  }

  @Test
  void nestedSettingsSurviveTheWayThereAndBack() throws IOException {
    TemplateData own =
        template(data ->
            data.instanceType("a-type-of-next-year")
                .securityGroupIds("sg-web")
                .blockDeviceMappings(
                    LaunchTemplateBlockDeviceMapping.builder()
                        .ebs(ebs -> ebs.volumeSize(30))
                        .build()));

    TemplateData restored =
        own.withMemberSettings(NEEDS, "sg-default").withoutMemberSettings(NEEDS);

    assertEquals(own, restored);
    assertEquals(30, restored.data().blockDeviceMappings().getFirst().ebs().volumeSize());
    assertEquals("a-type-of-next-year", restored.data().instanceTypeAsString());
    assertNull(restored.data().iamInstanceProfile());
  }

  @Test
  void aSecondRunChangesNothing() throws IOException {
    TemplateData prepared =
        template(data -> data.imageId("ami-1")).withMemberSettings(NEEDS, "sg-default");

    assertEquals(prepared, prepared.withMemberSettings(NEEDS, "sg-default"));
  }

  @Test
  void theGroupOfTheLinkDoesNotDisplaceTheDefaultGroup() throws IOException {
    TemplateData prepared =
        template(data -> data.imageId("ami-1")).withMemberSettings(NEEDS, "sg-default");

    assertEquals(List.of("sg-default", "sg-link"), prepared.data().securityGroupIds());
  }

  @Test
  void aTemplateThatDescribesItsInterfaceGetsTheGroupThere() throws IOException {
    var eni =
        LaunchTemplateInstanceNetworkInterfaceSpecification.builder().groups("sg-web").build();

    var prepared =
        template(data -> data.networkInterfaces(eni))
            .withMemberSettings(NEEDS, "sg-default")
            .data();

    assertEquals(List.of("sg-web", "sg-link"), prepared.networkInterfaces().getFirst().groups());
    assertFalse(prepared.hasSecurityGroupIds());
  }

  @Test
  void aProfileWithoutTheNodesPermissionsIsRefused() {
    TemplateData own = template(data -> data.iamInstanceProfile(p -> p.arn("arn:profile/a/new")));

    var refused =
        assertThrows(IOException.class, () -> own.withMemberSettings(NEEDS, "sg-default"));

    assertTrue(String.valueOf(refused.getMessage()).contains("profile new does not have"));
  }
}

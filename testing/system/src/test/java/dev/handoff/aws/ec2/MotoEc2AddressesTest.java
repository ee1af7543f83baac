package dev.handoff.aws.ec2;

import dev.handoff.aws.local.AwsServer;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.net.URI;

@Requires(Tool.MOTO)
class MotoEc2AddressesTest extends Ec2AddressesSuite {

  @Override
  URI server() {
    return AwsServer.require();
  }
}

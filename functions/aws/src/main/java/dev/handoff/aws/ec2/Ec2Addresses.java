package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Addresses;
import dev.handoff.dispatch.address.CloudAddresses;
import dev.handoff.dispatch.address.ForeignKind;

/**
 * EC2's Elastic IPs, routes and private IPs. EC2 calls have no fencing token or condition. So each
 * call has a timeout and first checks that this evaluation is still the newest. The caller reads
 * the result back.
 */
public final class Ec2Addresses {

  private Ec2Addresses() {}

  /**
   * Returns the port.
   *
   * @param installation the value of the tag {@code handoff} on the resources that it may change
   */
  public static Addresses of(Ec2Calls calls, String installation) {
    return new CloudAddresses(
        new ElasticIps(calls),
        new ForeignKind<>("is a public-ip, which exists only on OCI; on AWS use an elastic-ip"),
        new Ec2PrivateIps(calls, installation),
        new Ec2Routes(calls),
        "eni-",
        calls::maxEffectDelay);
  }
}

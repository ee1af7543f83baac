package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Addresses;
import dev.handoff.dispatch.address.CloudAddresses;
import dev.handoff.dispatch.address.ForeignKind;

/**
 * Creates the adapter that moves Elastic IPs, routes and private IPs on EC2. EC2 calls accept no
 * fencing token or precondition. Each change therefore has a timeout, and first checks that its
 * evaluation is still the newest. The caller reads the address afterwards to verify the result.
 */
public final class Ec2Addresses {

  private Ec2Addresses() {}

  /**
   * Returns the EC2 implementation of {@link Addresses}.
   *
   * @param installation the value of the {@code handoff} tag on the resources that the controller
   *     may change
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

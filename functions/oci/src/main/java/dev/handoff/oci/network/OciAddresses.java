package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Time;
import dev.handoff.dispatch.address.CloudAddresses;
import dev.handoff.dispatch.address.ForeignKind;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.attempt.RetryPolicy;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A VCN's private IPs, reserved public IPs and routes. Each change first checks that this
 * evaluation is still the newest. It is conditional on an ETag, has a timeout, and is read back by
 * the caller.
 */
public final class OciAddresses {

  private OciAddresses() {}

  /**
   * Returns the port.
   *
   * @param clientForTimeout returns the client that waits for a given time
   */
  public static Addresses of(
      Function<Duration, VirtualNetwork> clientForTimeout, OciTimeouts limits, Time time) {
    RetryPolicy retries = new RetryPolicy(limits, time);
    Supplier<VirtualNetwork> network = () -> clientForTimeout.apply(retries.attemptTimeout());
    Vnics vnics = new Vnics(network);
    OciPrivateIps privateIps = new OciPrivateIps(network, vnics, retries);
    return new CloudAddresses(
        new ForeignKind<>("is an elastic-ip, which exists only on AWS; on OCI use a public-ip"),
        new PublicIps(network, vnics, privateIps, retries),
        privateIps,
        new OciRoutes(network, vnics, retries),
        "ocid1.vnic.",
        retries::maxEffectDelay);
  }
}

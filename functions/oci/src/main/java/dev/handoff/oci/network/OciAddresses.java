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
 * Creates the adapter that moves private IPs, reserved public IPs and routes in an OCI Virtual
 * Cloud Network. Each change first checks that its evaluation is still the newest. Updates are
 * conditional on an ETag and have a timeout. The caller reads the address afterwards to verify the
 * result.
 */
public final class OciAddresses {

  private OciAddresses() {}

  /**
   * Returns the OCI implementation of {@link Addresses}.
   *
   * @param clientForTimeout returns the virtual network client that has a given read timeout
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

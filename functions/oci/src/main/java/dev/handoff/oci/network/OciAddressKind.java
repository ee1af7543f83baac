package dev.handoff.oci.network;

import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.dispatch.Parallel;
import dev.handoff.dispatch.address.AddressKind;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.oci.attempt.RetryPolicy;
import dev.handoff.oci.attempt.RetryScope;
import java.util.List;

/**
 * The base class for the address types on OCI. It locates addresses in parallel, because each
 * address needs separate API calls.
 */
abstract class OciAddressKind<A extends Address> implements AddressKind<A> {

  final RetryPolicy retries;

  OciAddressKind(RetryPolicy retries) {
    this.retries = retries;
  }

  /** Reads from OCI where one address currently points. */
  abstract Located locate(ClusterSpec spec, A address, RetryScope scope);

  @Override
  public final List<Located> locate(ClusterSpec spec, List<A> addresses, RetryMode attempts) {
    return Parallel.map(addresses, address -> locateCatchingErrors(spec, address, attempts));
  }

  /**
   * Reads where an address points, and reports the address as unreadable if the read throws an
   * exception. Otherwise one malformed response would also fail the lookup of the other addresses.
   */
  private Located locateCatchingErrors(ClusterSpec spec, A address, RetryMode attempts) {
    RetryScope scope =
        attempts == RetryMode.ONE ? retries.newSingleAttemptScope() : retries.newReadScope();
    try {
      return locate(spec, address, scope);
    } catch (RuntimeException e) {
      return Located.withoutPublicIp(
          address, new Place.Unreadable(address.displayName() + ": " + e));
    }
  }
}

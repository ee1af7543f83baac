package dev.handoff.oci.network;

import java.util.List;

/**
 * OCI operations on one kind of IP object. Each change is one call. All except {@link #create} send
 * the ETag of the {@link IpObject} in If-Match.
 */
interface IpObjects {

  /** Returns the type as used in operation names: {@code PrivateIp} or {@code Ipv6}. */
  String resourceType();

  /** Returns the OCIDs of an address in a subnet (at most one). */
  List<String> findIds(String subnet, String address);

  IpObject get(String id);

  /** Assigns the IP to a VNIC in its subnet, even if another holds it. */
  IpObject assign(IpObject ip, String vnic);

  /** Makes the IP outlive its VNIC. */
  IpObject reserve(IpObject ip);

  /** Detaches the IP from its VNIC. */
  IpObject detach(IpObject ip);

  /**
   * Creates a reserved IP.
   *
   * @param token idempotency token
   */
  IpObject create(String vnic, String address, String token);
}

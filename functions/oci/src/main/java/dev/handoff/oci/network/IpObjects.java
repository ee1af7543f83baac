package dev.handoff.oci.network;

import java.util.List;

/**
 * The OCI API operations for one IP family: private IPv4 addresses or IPv6 addresses. Each change
 * is one API call. All changes except {@link #create} send the ETag of the {@link IpObject} in
 * If-Match.
 */
interface IpObjects {

  /**
   * Returns the resource type as it appears in OCI operation names: {@code PrivateIp} or {@code
   * Ipv6}.
   */
  String resourceType();

  /**
   * Returns a list with the OCID of an IP address in a subnet, or an empty list if the address does
   * not exist.
   */
  List<String> findIds(String subnet, String address);

  IpObject get(String id);

  /** Assigns the IP to a VNIC in its subnet, even if another VNIC currently has the IP. */
  IpObject assign(IpObject ip, String vnic);

  /** Changes the IP's lifetime to reserved, so that the IP is not deleted with its VNIC. */
  IpObject reserve(IpObject ip);

  /** Detaches the IP from its VNIC. */
  IpObject detach(IpObject ip);

  /**
   * Creates a reserved IP on a VNIC.
   *
   * @param token the idempotency token, which makes retries safe
   */
  IpObject create(String vnic, String address, String token);
}

package dev.handoff.oci.network;

import org.jspecify.annotations.Nullable;

/**
 * An IPv4 or IPv6 address resource in a subnet.
 *
 * @param id its OCID
 * @param vnic the VNIC that holds it; null if it is only reserved
 * @param etag its ETag when it was read
 * @param primary it was created with its VNIC and cannot move
 * @param reserved it outlives its VNIC and can be unassigned
 */
record IpObject(
    String id,
    String address,
    @Nullable String vnic,
    String etag,
    boolean primary,
    boolean reserved) {}

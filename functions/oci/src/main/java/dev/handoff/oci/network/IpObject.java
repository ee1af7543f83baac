package dev.handoff.oci.network;

import org.jspecify.annotations.Nullable;

/**
 * An OCI resource that represents an IPv4 or IPv6 address in a subnet.
 *
 * @param id the resource's OCID
 * @param vnic the OCID of the VNIC that has the address, or null if the address is reserved but
 *     unassigned
 * @param etag the resource's ETag at the time it was read
 * @param primary whether this is a VNIC's primary IP, which was created with the VNIC and cannot
 *     move
 * @param reserved whether the address is reserved, so that it outlives its VNIC and can be
 *     unassigned
 */
record IpObject(
    String id,
    String address,
    @Nullable String vnic,
    String etag,
    boolean primary,
    boolean reserved) {}

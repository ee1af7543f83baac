/**
 * Moves addresses between nodes in an OCI Virtual Cloud Network.
 *
 * <p>Start reading at {@code OciAddresses}.
 */
@NullMarked
package dev.handoff.oci.network;

import org.jspecify.annotations.NullMarked;

/** Fences (stops) instances through the OCI Compute API. */
@NullMarked
package dev.handoff.oci.compute;

import org.jspecify.annotations.NullMarked;

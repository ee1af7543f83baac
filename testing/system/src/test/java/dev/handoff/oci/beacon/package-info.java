/** Tests of the beacon's OCI transport against the controller. */
@NullMarked
package dev.handoff.oci.beacon;

import org.jspecify.annotations.NullMarked;

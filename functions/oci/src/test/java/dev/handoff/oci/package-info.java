/** Tests of the OCI wiring. */
@NullMarked
package dev.handoff.oci;

import org.jspecify.annotations.NullMarked;

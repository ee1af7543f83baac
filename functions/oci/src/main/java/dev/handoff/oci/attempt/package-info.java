/** Retries, timeouts and results of OCI calls. */
@NullMarked
package dev.handoff.oci.attempt;

import org.jspecify.annotations.NullMarked;

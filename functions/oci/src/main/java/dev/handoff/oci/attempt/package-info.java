/**
 * Retries, timeouts and results of OCI calls.
 *
 * <p>Start reading at {@code RetryingCaller}.
 */
@NullMarked
package dev.handoff.oci.attempt;

import org.jspecify.annotations.NullMarked;

/**
 * Keeps secrets on the node. Reads the secret files that a spec refers to, and masks secrets in the
 * texts that the beacon reports.
 *
 * <p>Start reading at {@code SecretFiles}.
 */
@NullMarked
package dev.handoff.beacon.host.secret;

import org.jspecify.annotations.NullMarked;

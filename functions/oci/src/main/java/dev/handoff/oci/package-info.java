/**
 * The function that runs the controller on Oracle Cloud (OCI). It connects the controller to the
 * adapters in the subpackages.
 *
 * <p>Start reading at {@code HandoffFunction}.
 */
@NullMarked
package dev.handoff.oci;

import org.jspecify.annotations.NullMarked;

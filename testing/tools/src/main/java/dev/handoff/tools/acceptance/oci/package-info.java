/** Acceptance runs on Oracle Cloud. */
@NullMarked
package dev.handoff.tools.acceptance.oci;

import org.jspecify.annotations.NullMarked;

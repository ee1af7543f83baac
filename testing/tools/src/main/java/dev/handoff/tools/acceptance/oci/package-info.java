/** The Oracle Cloud-specific part of {@code handoff acceptance}. */
@NullMarked
package dev.handoff.tools.acceptance.oci;

import org.jspecify.annotations.NullMarked;

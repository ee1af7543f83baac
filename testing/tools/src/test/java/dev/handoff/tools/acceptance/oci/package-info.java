/** Tests of acceptance runs. */
@NullMarked
package dev.handoff.tools.acceptance.oci;

import org.jspecify.annotations.NullMarked;

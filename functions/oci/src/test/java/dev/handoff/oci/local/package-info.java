/**
 * A fake Oracle Cloud for tests, on loopback only. Implements the services that Handoff uses from
 * the published API reference, with signature checks and fault injection.
 */
@NullMarked
package dev.handoff.oci.local;

import org.jspecify.annotations.NullMarked;

/**
 * Connects the product's clients to the emulator of Oracle Cloud, and checks the emulator with
 * them.
 */
@NullMarked
package dev.handoff.oci.local;

import org.jspecify.annotations.NullMarked;

/**
 * The part of moving addresses that is the same on every cloud. A cloud implements one {@link
 * dev.handoff.dispatch.address.AddressKind} for each type of address.
 */
@NullMarked
package dev.handoff.dispatch.address;

import org.jspecify.annotations.NullMarked;

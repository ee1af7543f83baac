/**
 * Oracle Cloud transport: a stream for each node, orders and plan in Object Storage, and a function
 * that urgent beats trigger.
 */
@NullMarked
package dev.handoff.beacon.transport.oci;

import org.jspecify.annotations.NullMarked;

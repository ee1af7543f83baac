/**
 * The beacon's connection to the state store, through which it sends heartbeats and receives
 * orders. Each cloud has a subpackage.
 *
 * <p>Start reading at {@code Transport}.
 */
@NullMarked
package dev.handoff.beacon.transport;

import org.jspecify.annotations.NullMarked;

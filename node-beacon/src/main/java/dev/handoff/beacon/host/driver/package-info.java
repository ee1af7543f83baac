/**
 * What it takes to start, stop and inspect a kind of service, and the kinds that need neither
 * systemd nor a resource agent.
 */
@NullMarked
package dev.handoff.beacon.host.driver;

import org.jspecify.annotations.NullMarked;

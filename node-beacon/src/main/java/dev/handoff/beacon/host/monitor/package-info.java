/**
 * The checks that monitors and probes run: HTTP, TCP, UDP, DNS, commands, processes, disk space and
 * load.
 *
 * <p>Start reading at {@code MonitorRun}.
 */
@NullMarked
package dev.handoff.beacon.host.monitor;

import org.jspecify.annotations.NullMarked;

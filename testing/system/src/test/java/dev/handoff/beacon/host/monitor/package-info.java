@NullMarked
package dev.handoff.beacon.host.monitor;

import org.jspecify.annotations.NullMarked;

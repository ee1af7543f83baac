@NullMarked
package dev.handoff.beacon.host.systemd;

import org.jspecify.annotations.NullMarked;

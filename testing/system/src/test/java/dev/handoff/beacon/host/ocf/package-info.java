@NullMarked
package dev.handoff.beacon.host.ocf;

import org.jspecify.annotations.NullMarked;

@NullMarked
package dev.handoff.beacon.host.state;

import org.jspecify.annotations.NullMarked;

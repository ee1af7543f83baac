@NullMarked
package dev.handoff.beacon.host.address;

import org.jspecify.annotations.NullMarked;

@NullMarked
package dev.handoff.beacon.host.secret;

import org.jspecify.annotations.NullMarked;

@NullMarked
package dev.handoff.beacon.host.exec;

import org.jspecify.annotations.NullMarked;

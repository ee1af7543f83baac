@NullMarked
package dev.handoff.beacon.host.driver;

import org.jspecify.annotations.NullMarked;

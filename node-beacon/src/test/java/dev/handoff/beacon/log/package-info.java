@NullMarked
package dev.handoff.beacon.log;

import org.jspecify.annotations.NullMarked;

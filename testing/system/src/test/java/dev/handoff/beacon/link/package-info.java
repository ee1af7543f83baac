@NullMarked
package dev.handoff.beacon.link;

import org.jspecify.annotations.NullMarked;

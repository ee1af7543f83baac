/** The UDP socket of the peer link, its keys and its wire format. */
@NullMarked
package dev.handoff.beacon.link;

import org.jspecify.annotations.NullMarked;

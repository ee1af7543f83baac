/** The channel between controller and beacons: streams for beats, objects for the rest. */
@NullMarked
package dev.handoff.oci.streaming;

import org.jspecify.annotations.NullMarked;

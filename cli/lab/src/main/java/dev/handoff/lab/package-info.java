/**
 * The lab, which lets users try Handoff without a cloud account. It runs real beacons and the real
 * controller on one machine, with an emulated cloud.
 *
 * <p>Start reading at {@code Lab}.
 */
@NullMarked
package dev.handoff.lab;

import org.jspecify.annotations.NullMarked;

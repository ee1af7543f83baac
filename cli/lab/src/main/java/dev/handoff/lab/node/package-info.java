/**
 * The lab's machines: real beacon processes that run real services, all on loopback.
 *
 * <p>Start reading at {@code LabMachine}.
 */
@NullMarked
package dev.handoff.lab.node;

import org.jspecify.annotations.NullMarked;

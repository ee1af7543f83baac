/**
 * Reads the network configuration from EC2 for the preflight check, which verifies that a spec's
 * addresses can move to its nodes.
 *
 * <p>Start reading at {@code Ec2Network}.
 */
@NullMarked
package dev.handoff.commands.network;

import org.jspecify.annotations.NullMarked;

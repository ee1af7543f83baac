/**
 * Moves addresses and fences (stops) instances through the EC2 API.
 *
 * <p>Start reading at {@code Ec2Addresses}.
 */
@NullMarked
package dev.handoff.aws.ec2;

import org.jspecify.annotations.NullMarked;

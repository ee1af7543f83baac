/** Addresses and fencing on EC2, through the SDK's {@code Ec2Client}. */
@NullMarked
package dev.handoff.aws.ec2;

import org.jspecify.annotations.NullMarked;

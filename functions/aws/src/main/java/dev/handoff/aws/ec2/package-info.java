/**
 * Addresses and fencing on EC2. The SDK's EC2 client is 26 MB, so the dozen calls go through a
 * small query protocol client that uses the SDK's signer, credentials and transport.
 */
@NullMarked
package dev.handoff.aws.ec2;

import org.jspecify.annotations.NullMarked;

/** Tests of the deployed chain: stream, function, EC2 and SNS. */
@NullMarked
package dev.handoff.aws.chain;

import org.jspecify.annotations.NullMarked;

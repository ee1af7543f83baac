/**
 * The Lambda function that runs the controller on AWS. It connects the controller to the DynamoDB,
 * EC2 and SNS adapters in the subpackages.
 *
 * <p>Start reading at {@code HandoffFunction}.
 */
@NullMarked
package dev.handoff.aws;

import org.jspecify.annotations.NullMarked;

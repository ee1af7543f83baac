/**
 * The beacon's transport on AWS. Each node has three DynamoDB items: its heartbeat, its orders and
 * its plan.
 *
 * <p>Start reading at {@code DynamoDbTransport}.
 */
@NullMarked
package dev.handoff.beacon.transport.aws;

import org.jspecify.annotations.NullMarked;

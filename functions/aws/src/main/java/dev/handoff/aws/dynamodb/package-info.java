/**
 * The controller's state in DynamoDB: cluster records, heartbeats, orders, plans and the journal.
 *
 * <p>Start reading at {@code DynamoDbClusterStore}.
 */
@NullMarked
package dev.handoff.aws.dynamodb;

import org.jspecify.annotations.NullMarked;

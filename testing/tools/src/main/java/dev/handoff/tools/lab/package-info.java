/**
 * Implements {@code handoff lab --endpoint}, which runs the lab against an emulator of EC2 and SNS,
 * and against DynamoDB Local.
 */
@NullMarked
package dev.handoff.tools.lab;

import org.jspecify.annotations.NullMarked;

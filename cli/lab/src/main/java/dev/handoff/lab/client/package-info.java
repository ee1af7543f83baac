/**
 * The API through which other {@code handoff} commands reach a running lab, and its client. The API
 * listens on loopback and requires a token.
 *
 * <p>Start reading at {@code OperatorEndpoint}.
 */
@NullMarked
package dev.handoff.lab.client;

import org.jspecify.annotations.NullMarked;

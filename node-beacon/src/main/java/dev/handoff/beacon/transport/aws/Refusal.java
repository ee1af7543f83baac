package dev.handoff.beacon.transport.aws;

import dev.handoff.beacon.transport.StoreUnavailable;

/**
 * DynamoDB returned an error or an oversized response. The network works, so another request may
 * succeed.
 */
final class Refusal extends StoreUnavailable {

  private static final long serialVersionUID = 1L;

  Refusal(String message) {
    super(message);
  }
}

package dev.handoff.beacon.transport.aws;

import dev.handoff.beacon.transport.StoreUnavailableException;

/**
 * DynamoDB returned an error or an oversized response. The network works, so another request may
 * succeed.
 */
final class Refusal extends StoreUnavailableException {

  private static final long serialVersionUID = 1L;

  Refusal(String message) {
    super(message);
  }
}

package dev.handoff.controller.port;

import dev.handoff.events.Alert;

/** Sends alerts to a topic's subscribers. */
public interface Notifier {

  /**
   * Sends one alert.
   *
   * @param topic as the spec names it
   */
  Delivery send(String topic, Alert alert);

  /** The result of sending. */
  sealed interface Delivery {

    record Delivered() implements Delivery {}

    /** The next evaluation should retry. */
    record Failed(String detail) implements Delivery {}

    /** The topic is missing or access is denied: a retry will not help until that is fixed. */
    record Refused(String detail) implements Delivery {}
  }
}

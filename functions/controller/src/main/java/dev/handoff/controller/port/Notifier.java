package dev.handoff.controller.port;

import dev.handoff.events.Alert;

/** Sends alerts to a topic's subscribers. */
public interface Notifier {

  /**
   * Sends one alert.
   *
   * @param topic the notification topic, as written in the spec
   */
  Delivery send(String topic, Alert alert);

  /** The result of sending an alert. */
  sealed interface Delivery {

    record Delivered() implements Delivery {}

    /** Sending failed for a reason that may be temporary. The next evaluation should retry. */
    record Failed(String detail) implements Delivery {}

    /** The topic is missing or access is denied: a retry will not help until that is fixed. */
    record Refused(String detail) implements Delivery {}
  }
}

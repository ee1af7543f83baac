package dev.handoff.events;

/**
 * The cloud's advance notice that it will take a machine out of service. The constants are ordered
 * from the least to the most definite.
 */
public enum Notice {
  /** EC2 will retire, stop or reboot the instance, usually in some days. */
  SCHEDULED_EVENT("has a scheduled event, such as a retirement"),
  /** A spot instance is likely to be interrupted. It may still run for days. */
  REBALANCE("has a rebalance recommendation"),
  /** A spot instance is interrupted within two minutes. */
  INTERRUPTION("has a spot notice"),
  /** The Auto Scaling group terminates or detaches the machine, or puts it on standby. */
  LIFECYCLE("is leaving its Auto Scaling group");

  private final String phrase;

  Notice(String phrase) {
    this.phrase = phrase;
  }

  /** Returns whether the machine is certain to go out of service within minutes. */
  public boolean isFinal() {
    return compareTo(INTERRUPTION) >= 0;
  }

  /** Describes this notice for a node, such as {@code lb1 has a spot notice}. */
  public String describe(String node) {
    return node + " " + phrase;
  }
}

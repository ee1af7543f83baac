package dev.handoff.aws.ec2;

/** What a call came to, repetitions included. */
sealed interface Ec2Result {

  record Done(Xml body) implements Ec2Result {}

  /**
   * EC2 refused for good.
   *
   * @param code EC2's error code
   * @param doubtful an earlier attempt was left without an answer, and may be what made this one
   *     fail
   */
  record Refused(String code, String detail, boolean doubtful) implements Ec2Result {}

  /**
   * Not carried out within the limit, as far as is known.
   *
   * @param doubtful an attempt was left without an answer and may have been carried out
   */
  record GivenUp(String detail, boolean doubtful) implements Ec2Result {}

  /** Not tried, or not tried again: a newer evaluation has taken over. */
  record NotCurrent(boolean doubtful) implements Ec2Result {}
}

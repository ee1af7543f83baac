package dev.handoff.aws.ec2;

/** Result of a call, including retries. */
sealed interface Ec2Result {

  record Done(Xml body) implements Ec2Result {}

  /**
   * EC2 returned a permanent error.
   *
   * @param code EC2's error code
   * @param doubtful an earlier attempt got no reply and may have caused this error
   */
  record Refused(String code, String detail, boolean doubtful) implements Ec2Result {}

  /**
   * The call timed out without a confirmed success.
   *
   * @param doubtful an attempt got no reply and may have taken effect
   */
  record GivenUp(String detail, boolean doubtful) implements Ec2Result {}

  /** The call or its retry was skipped: a newer evaluation has taken over. */
  record NotCurrent(boolean doubtful) implements Ec2Result {}
}

package dev.handoff.commands.installation;

import java.io.IOException;

/**
 * Thrown if the user cannot sign in to the cloud, because credentials are missing or expired, or
 * because the proxy or CA bundle is misconfigured. The message gives the problem and then the fix.
 */
public final class NoCredentialsException extends IOException {

  /** The advice for a user who has no valid AWS credentials. */
  public static final String AWS_SIGN_IN_ADVICE =
      "sign in with 'aws login' or 'aws sso login', choose a profile with AWS_PROFILE, or set"
          + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";

  private final String problem;
  private final String fix;

  NoCredentialsException(String problem, String fix) {
    super(problem + "; " + fix);
    this.problem = problem;
    this.fix = fix;
  }

  /** Returns the part of the message that describes the problem. */
  public String problem() {
    return problem;
  }

  /** Returns the part of the message that explains how to fix the problem. */
  public String fix() {
    return fix;
  }
}

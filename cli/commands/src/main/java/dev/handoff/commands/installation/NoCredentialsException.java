package dev.handoff.commands.installation;

import java.io.IOException;

/**
 * The user cannot sign in: credentials are missing or expired, or the way to the cloud is set up
 * wrongly. The message is one sentence, which ends with what to do.
 */
public final class NoCredentialsException extends IOException {

  /** What to do about AWS's credentials. */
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

  /** Returns the first half of the message. */
  public String problem() {
    return problem;
  }

  /** Returns the second half of the message. */
  public String fix() {
    return fix;
  }
}

package dev.handoff.commands.installation;

/** Credentials are missing or expired. The message says what to do. */
public final class NoCredentialsException extends Exception {

  /** The suggested fix. */
  public static final String FIX =
      "choose a profile (AWS_PROFILE), log in (aws sso login), or set AWS_ACCESS_KEY_ID and"
          + " AWS_SECRET_ACCESS_KEY";

  NoCredentialsException(String message) {
    super(message);
  }
}

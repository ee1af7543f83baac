package dev.handoff.ui;

/** Exit codes of all commands. */
public final class ExitCode {

  public static final int DONE = 0;

  /** An expectation failed, or a command was refused. */
  public static final int FAILED = 1;

  /** Bad input or usage. */
  public static final int BAD_INPUT = 2;

  /** The cloud, or the lab, refused or could not be reached. */
  public static final int UNREACHABLE = 3;

  /** A dry run that was asked for this code has found a difference. */
  public static final int DIFFERS = 4;

  /** A bug in Handoff. The value is {@code EX_SOFTWARE} of sysexits.h. */
  public static final int CRASHED = 70;

  private ExitCode() {}
}

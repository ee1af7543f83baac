package dev.handoff.ui;

/** Exit codes of all commands. */
public final class ExitCode {

  public static final int DONE = 0;

  /** A check failed, or the controller refused the command. */
  public static final int FAILED = 1;

  /** The command line or an input file is invalid. */
  public static final int BAD_INPUT = 2;

  /** The cloud or the lab denied access, or could not be reached. */
  public static final int UNREACHABLE = 3;

  /** A dry run with {@code --exit-code} found that the spec differs from the live spec. */
  public static final int DIFFERS = 4;

  /** Handoff crashed because of a bug. The value is {@code EX_SOFTWARE} of sysexits.h. */
  public static final int CRASHED = 70;

  private ExitCode() {}
}

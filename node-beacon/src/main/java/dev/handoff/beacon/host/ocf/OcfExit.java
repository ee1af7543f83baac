package dev.handoff.beacon.host.ocf;

import java.util.Arrays;

/**
 * The exit codes of resource agents. See the <a
 * href="https://github.com/ClusterLabs/OCF-spec/blob/main/ra/1.1/resource-agent-api.md">OCF
 * resource agent API 1.1</a>, "Exit status codes". The degraded codes come from Pacemaker, which
 * does not treat them as failures.
 */
enum OcfExit {
  OK(0, "works"),
  GENERIC(1, "failed"),
  BAD_ARGUMENTS(2, "was given parameters that it cannot use"),
  UNIMPLEMENTED(3, "does not implement this action"),
  NO_PERMISSION(4, "lacks a permission"),
  NOT_INSTALLED(5, "is not set up on this machine"),
  NOT_CONFIGURED(6, "is not configured as it needs to be"),
  NOT_RUNNING(7, "says that the service does not run"),
  RUNNING_PROMOTED(8, "works, and is promoted"),
  FAILED_PROMOTED(9, "failed, and is promoted"),
  DEGRADED(190, "works, but is degraded"),
  DEGRADED_PROMOTED(191, "works, but is degraded, and is promoted");

  private final int code;
  private final String description;

  OcfExit(int code, String description) {
    this.code = code;
    this.description = description;
  }

  /** Returns the constant for an exit code, or {@link #GENERIC} for a non-standard code. */
  static OcfExit of(int code) {
    return Arrays.stream(values()).filter(exit -> exit.code == code).findFirst().orElse(GENERIC);
  }

  /**
   * Returns whether the exit code reports success, which includes a service that is promoted or
   * degraded.
   */
  boolean isSuccess() {
    return switch (this) {
      case OK, RUNNING_PROMOTED, DEGRADED, DEGRADED_PROMOTED -> true;
      default -> false;
    };
  }

  /** Returns whether the agent itself failed, so that the service's state is unknown. */
  boolean isInconclusive() {
    return switch (this) {
      case BAD_ARGUMENTS, UNIMPLEMENTED, NO_PERMISSION, NOT_CONFIGURED -> true;
      default -> false;
    };
  }

  /** Returns the text to show after the agent's name. */
  String describe() {
    return description;
  }
}

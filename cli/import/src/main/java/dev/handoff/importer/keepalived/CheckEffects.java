package dev.handoff.importer.keepalived;

import dev.handoff.importer.draft.Remark.Kind;
import dev.handoff.importer.draft.Remarks;
import java.util.Optional;

/**
 * Finds side effects in a keepalived check script ({@code vrrp_script}).
 *
 * <p>Side effects matter because the imported check runs on every node. For example, a script that
 * reassigns the address would conflict with the controller, and a script that restarts a unit would
 * start that unit on a backup.
 */
record CheckEffects(Remarks remarks, Source.Finder finder) {

  private static final String KEEPALIVED = "keepalived(\\.service|\\.pid)?";

  /**
   * Matches the signal arguments that do not stop keepalived. These signals only test whether the
   * process exists, reload it, or make it dump its state.
   */
  private static final String HARMLESS_SIGNAL = "-[01]|(-|--signal=)?(SIG)?(HUP|USR[12])";

  /**
   * Scans the command line of a {@code vrrp_script}, and asks the operator to review each command
   * that changes the cloud, the network or a service.
   */
  void reportSideEffects(Directive check, String commandLine) {
    ShellScan scan = new ShellScan(check, commandLine, finder);
    for (ShellCommand command : scan.commands()) {
      String description = "the check %s runs '%s'".formatted(check.word(1), command.summary());
      if (stopsKeepalived(command, scan)) {
        remarks
            .setFile(command.file())
            .reportForReview(
                command.line(),
                description,
                "it fails over by stopping keepalived, so the check is a monitor whatever its weight: replace that command with 'exit 1'");
        continue;
      }
      describeSideEffect(command)
          .ifPresent(effect ->
              remarks
                  .setFile(command.file())
                  .reportForReview(
                      command.line(),
                      description,
                      "it %s, and a monitor runs on every node: remove that from the check"
                          .formatted(effect)));
    }
    if (scan.scripts().isEmpty()
        && scan.commands().stream().anyMatch(ShellCommand::isCustomProgram)) {
      remarks.add(
          Kind.NOTE,
          check,
          check.word(1),
          "its script was not found, or is not a shell script: make sure that it changes no address or service");
    }
  }

  /** Returns whether the command line of a {@code vrrp_script} stops or kills keepalived. */
  boolean stopsKeepalived(Directive check, String commandLine) {
    ShellScan scan = new ShellScan(check, commandLine, finder);
    return scan.commands().stream().anyMatch(command -> stopsKeepalived(command, scan));
  }

  private static boolean stopsKeepalived(ShellCommand command, ShellScan scan) {
    if (Housekeeping.isHarmless(command) || hasWordMatching(command, HARMLESS_SIGNAL)) {
      return false;
    }
    if (hasWordMatching(command, KEEPALIVED)) {
      return hasWordMatching(command, "stop|kill|killall|pkill");
    }
    // Also detect 'kill $(pidof keepalived)', where the name keepalived is an argument of a
    // separate lookup command and not of 'kill'.
    return hasWordMatching(command, "kill")
        && scan.commands().stream()
            .anyMatch(other ->
                other.program().matches("pidof|pgrep|cat|grep")
                    && hasWordMatching(other, KEEPALIVED));
  }

  /**
   * Returns whether any word of the command matches the pattern, ignoring the directory part of a
   * path.
   */
  private static boolean hasWordMatching(ShellCommand command, String pattern) {
    return command.words().stream().anyMatch(word -> ShellCommand.baseName(word).matches(pattern));
  }

  private static Optional<String> describeSideEffect(ShellCommand command) {
    if (Housekeeping.isHarmless(command)) {
      return Optional.empty();
    }
    String program = command.program();
    String text = " " + String.join(" ", command.words()) + " ";
    if (program.matches("aws|oci") && text.matches("(?s).* (ec2|network|compute) .*")) {
      return Optional.of("changes something in the cloud");
    }
    if (program.equals("ip") && text.matches("(?s).* (add|del|delete|replace|flush|set) .*")) {
      return Optional.of("changes the node's network");
    }
    boolean isServiceManager = program.matches("systemctl|service") || text.contains("/init.d/");
    boolean kills = program.matches("killall|pkill") && !text.contains(" -0 ");
    return kills || (isServiceManager && text.matches("(?s).* (start|restart|stop|kill) .*"))
        ? Optional.of("starts or stops a service")
        : Optional.empty();
  }
}

package dev.handoff.ui.run;

import dev.handoff.config.Suggestion;
import java.util.Collection;

/** Words the error for a command that Handoff does not have. */
final class UnknownCommand {

  private static final String RESTART =
      """
      To restart a systemd unit, run this on the group's node. It causes no failover:
        sudo systemctl restart UNIT
      To restart any other service, suspend Handoff meanwhile:
        handoff maintenance on
        (restart the service on its node)
        handoff maintenance off
      To keep serving clients, move the group first, with 'handoff move GROUP'.\
      """;

  private static final String STOP =
      """
      To stop a group, give it 'target-role: stopped' in cluster.yaml, and run:
        handoff apply cluster.yaml
      To take one node out of service, and serve from another:
        handoff standby NODE
      To stop a service yourself, without a restart or a failover:
        handoff maintenance on\
      """;

  private static final String START =
      """
      To start a stopped group, remove 'target-role: stopped' from cluster.yaml, and run:
        handoff apply cluster.yaml
      To bring a node back from standby:
        handoff online NODE
      To find out why a group does not run:
        handoff explain GROUP\
      """;

  private UnknownCommand() {}

  /**
   * Returns the way to do what the word asks for, or else the command that it may be a typo of. A
   * reader may follow the hint without thinking, so a command that is merely similar is not named.
   */
  static String describe(String word, Collection<String> commands) {
    String hint =
        switch (word) {
          case "restart", "reload" -> RESTART;
          case "stop", "disable" -> STOP;
          case "start", "enable" -> START;
          case "failover", "switchover", "migrate" -> "To move a group, run 'handoff move GROUP'.";
          default ->
              Suggestion.findNearest(word, commands)
                  .map(command -> "Did you mean 'handoff " + command + "'?")
                  .orElse("'handoff --help' lists the commands.");
        };
    return "There is no command '" + word + "'.\n" + hint;
  }
}

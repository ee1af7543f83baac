package dev.handoff.commands.enroll;

import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs commands on nodes with the user's own {@code ssh} program, so that the user's SSH
 * configuration, keys and jump hosts apply.
 *
 * @param ssh the ssh program and its options, as a command line for the local shell
 * @param hosts the SSH destination of each node, keyed by node name
 */
record SshShell(String ssh, Map<String, String> hosts, Map<String, String> environment)
    implements NodeShell {

  /**
   * The exit code with which ssh reports its own errors, such as a failed login, as opposed to
   * errors of the remote command.
   */
  private static final int SSH_ERROR_EXIT_CODE = 255;

  private static final String RUN_STDIN_AS_ROOT =
      "if [ \"$(id -u)\" = 0 ]; then exec sh -s; else exec sudo -n sh -s; fi";

  private static final String SAVE_STDIN_TO_TEMP_FILE =
      "file=$(mktemp) && cat >\"$file\" && echo \"$file\"";

  @Override
  public String run(NodeSpec node, String script) throws IOException {
    return outputOrThrow(
        node, ProgramResult.run(buildSshCommand(node, RUN_STDIN_AS_ROOT), environment, script));
  }

  @Override
  public String offerFile(NodeSpec node, Path file) throws IOException {
    String output =
        outputOrThrow(
            node,
            ProgramResult.run(buildSshCommand(node, SAVE_STDIN_TO_TEMP_FILE), environment, file));
    // Take only the last line as the temporary file's path, because a login script may have printed
    // other lines first.
    String remoteFile = NodeShell.quote(output.substring(output.lastIndexOf('\n') + 1));
    return "cat %1$s && rm %1$s".formatted(remoteFile);
  }

  private List<String> buildSshCommand(NodeSpec node, String remoteCommand) {
    return List.of(
        "sh",
        "-c",
        ssh + " -o ConnectTimeout=20 -- \"$0\" \"$1\"",
        hosts.getOrDefault(node.name(), node.name()),
        "sh -c " + NodeShell.quote(remoteCommand));
  }

  private static String outputOrThrow(NodeSpec node, ProgramResult result) throws IOException {
    if (result.exitCode() == SSH_ERROR_EXIT_CODE) {
      throw new IOException(
          "%s\nName the login as in 'handoff enroll %s=USER@HOST', add --ssh 'ssh -i KEY', or use --ssm."
              .formatted(result.errors(), node.name()));
    }
    return result.outputOrThrow();
  }
}

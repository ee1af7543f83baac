package dev.handoff.commands.enroll;

import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Reaches nodes with the user's own {@code ssh}, and so with its configuration, keys and jump
 * hosts.
 *
 * @param ssh the program and its options, for the local shell
 * @param hosts the destination for each node name
 */
record SshShell(String ssh, Map<String, String> hosts, Map<String, String> environment)
    implements NodeShell {

  /** What ssh exits with after an error of its own. */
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
    // A login script may have printed other lines first.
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

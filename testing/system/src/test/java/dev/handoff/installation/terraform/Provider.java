package dev.handoff.installation.terraform;

import dev.handoff.testing.TerraformMirror;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A real provider from the mirror, as one process to which each Terraform command attaches.
 *
 * <p>Terraform would otherwise hash the provider for each command and start it several times for
 * each {@code run} of a test, which takes eight times as long as all the rest.
 */
final class Provider implements AutoCloseable {

  static final String AWS = "hashicorp/aws";
  static final String ORACLE = "oracle/oci";

  /** A constant of Terraform's plugin protocol, without which a provider does not serve. */
  private static final String HANDSHAKE =
      "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2";

  private final String source;
  private final Process process;
  private final Path socket;

  private Provider(String source, Process process, Path socket) {
    this.source = source;
    this.process = process;
    this.socket = socket;
  }

  /**
   * Starts a provider and waits until it listens.
   *
   * @param source {@link #AWS} or {@link #ORACLE}
   * @param module the folder against which the provider resolves relative paths
   * @param environment variables in addition to those of this process
   */
  static Provider start(String source, Path module, Map<String, String> environment)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(program(source).toString());
    builder.environment().putAll(environment);
    // With this variable, the AWS provider fails when a second command configures it.
    builder.environment().remove("AWS_CA_BUNDLE");
    if (environment.containsKey("AWS_ENDPOINT_URL")) {
      builder
          .environment()
          .put("AWS_ENDPOINT_URL_CLOUDWATCH", CloudWatchAlarms.endpoint().toString());
      // For a bucket's tags, the provider puts the account in front of the host, which no resolver
      // knows. moto also serves as a proxy, and the provider uses none for 127.0.0.1 itself.
      builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy"));
      builder.environment().put("HTTP_PROXY", environment.get("AWS_ENDPOINT_URL"));
    }
    builder.environment().put("TF_PLUGIN_MAGIC_COOKIE", HANDSHAKE);
    Process process =
        builder.directory(module.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    // The first line reads: 1|5|unix|/path/of/socket|grpc|
    String line = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (line == null || !line.startsWith("1|5|unix|")) {
      process.destroyForcibly();
      throw new IOException("the provider " + source + " did not start; it printed: " + line);
    }
    return new Provider(source, process, Path.of(line.split("\\|", -1)[3]));
  }

  private static Path program(String source) throws IOException {
    Path mirror = TerraformMirror.folder();
    try (Stream<Path> files = Files.walk(mirror)) {
      return files
          .filter(file -> Files.isRegularFile(file) && file.toString().contains("/" + source + "/"))
          .findFirst()
          .orElseThrow(() -> new IOException(mirror + " has no provider " + source));
    }
  }

  /** Returns the value of {@code TF_REATTACH_PROVIDERS}. "Test" leaves the process running. */
  String reattachment() {
    return """
    {"%s": {"Protocol": "grpc", "ProtocolVersion": 5, "Pid": %d, "Test": true,
      "Addr": {"Network": "unix", "String": "%s"}}}\
    """
        .formatted(source, process.pid(), socket);
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    Files.deleteIfExists(socket);
  }
}

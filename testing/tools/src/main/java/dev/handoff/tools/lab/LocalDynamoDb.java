package dev.handoff.tools.lab;

import dev.handoff.lab.node.JavaProcess;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs DynamoDB Local as a separate process on loopback. Its licence keeps it out of our
 * distributions, so it is never on the lab's class path. The launcher downloads it on demand and
 * passes its location.
 */
final class LocalDynamoDb implements AutoCloseable {

  /** The system property that names a file with DynamoDB Local's class path. */
  private static final String CLASS_PATH_FILE = "handoff.dynamodb-local";

  private static final String MAIN = "dev.handoff.aws.local.DynamoDbLocalServer";

  private static final List<String> FLAGS =
      List.of(
          "-Xmx256m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "--enable-native-access=ALL-UNNAMED");

  private final Process process;
  private final URI endpoint;

  private LocalDynamoDb(Process process, URI endpoint) {
    this.process = process;
    this.endpoint = endpoint;
  }

  /**
   * Starts a server with the empty tables of an installation.
   *
   * @param tables the prefix of their names
   * @throws IOException if it is missing or does not start
   */
  static LocalDynamoDb start(String tables) throws IOException {
    String file = System.getProperty(CLASS_PATH_FILE);
    if (file == null || !Files.isReadable(Path.of(file))) {
      throw new IOException(
          "DynamoDB Local is missing; start the lab with ./handoff from a clone to "
              + "download it");
    }
    ProcessBuilder builder =
        JavaProcess.newLabChildProcess(
            FLAGS, Files.readString(Path.of(file)).strip(), MAIN, "0", tables);
    builder.environment().put("DDB_LOCAL_TELEMETRY", "0");
    Process process =
        builder
            .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    // The reader stays open: closing it would close the output of a process that still writes.
    BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.startsWith("http://127.0.0.1:")) {
        Thread.ofVirtual().start(() -> drain(out));
        return new LocalDynamoDb(process, URI.create(line.strip()));
      }
    }
    process.destroyForcibly();
    throw new IOException("DynamoDB Local did not start");
  }

  private static void drain(BufferedReader out) {
    try {
      String line = out.readLine();
      while (line != null) {
        line = out.readLine();
      }
    } catch (IOException e) {
      // The process has exited.
      return;
    }
  }

  URI endpoint() {
    return endpoint;
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}

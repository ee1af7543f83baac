package dev.handoff.installation.terraform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.Namespace;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Asks a URL up to 50 times a second, each time on a new connection, until it is closed. */
final class SteadyClient implements AutoCloseable {

  private final Path answers;
  private final Process curl;

  SteadyClient(Namespace from, String url, Path answers) throws IOException {
    this.answers = answers;
    List<String> command = from.command(Tool.CURL.path().toString(), "--silent", "--noproxy", "*");
    command.addAll(List.of("--rate", "50/s", "--max-time", "30", "--header", "Connection: close"));
    command.addAll(List.of("--no-buffer", "--write-out", "%{errormsg}\\n", url + "?[1-9999999]"));
    curl = new ProcessBuilder(command).redirectOutput(answers.toFile()).start();
  }

  void assertAllAnswersAre(String expected) throws IOException {
    assertTrue(curl.isAlive(), "the client has ended");
    String text = Files.readString(answers);
    List<String> whole = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    assertEquals(List.of(expected), whole.stream().distinct().toList());
    System.out.println(expected + " answered all of " + whole.size() + " requests");
  }

  @Override
  public void close() {
    curl.destroy();
  }
}

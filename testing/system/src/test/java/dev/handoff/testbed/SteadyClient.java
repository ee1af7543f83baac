package dev.handoff.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Asks a URL up to 50 times a second, each time on a new connection, until it is closed. */
public final class SteadyClient implements AutoCloseable {

  private final Path answers;
  private final Process curl;

  /** Starts the requests, and collects their answers and errors in a file. */
  public SteadyClient(Namespace from, String url, Path answers) throws IOException {
    this.answers = answers;
    List<String> command = from.command(Tool.CURL.path().toString(), "--silent", "--noproxy", "*");
    command.addAll(List.of("--rate", "50/s", "--max-time", "30", "--header", "Connection: close"));
    command.addAll(List.of("--no-buffer", "--write-out", "%{errormsg}\\n", url + "?[1-9999999]"));
    curl = new ProcessBuilder(command).redirectOutput(answers.toFile()).start();
  }

  /** Asserts that the requests so far got these bodies of one line, and no other body or error. */
  public void assertAllAnswersAre(String... expected) throws IOException {
    assertTrue(curl.isAlive(), "the client has ended");
    String text = Files.readString(answers);
    for (String body : expected) {
      text = text.replace(body + "\n\n", body + "\n");
    }
    List<String> whole = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    assertEquals(Set.of(expected), Set.copyOf(whole));
    System.out.println("all of " + whole.size() + " requests got " + List.of(expected));
  }

  @Override
  public void close() {
    curl.destroy();
  }
}

package dev.handoff.packages.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testbed.Host;
import dev.handoff.testbed.Namespace;
import dev.handoff.testbed.Vpc;
import dev.handoff.testing.Tool;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs {@code traffic.py}: servers, or the seven flows that clients keep open through a gateway.
 */
final class Traffic implements AutoCloseable {

  private final Process process;
  private final BufferedReader answers;
  private final Writer commands;

  private Traffic(Namespace network, String ready, String... arguments) throws IOException {
    List<String> command =
        network.command(Tool.PYTHON.path().toString(), "-c", Fixtures.read("traffic.py"));
    command.addAll(List.of(arguments));
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    answers = process.inputReader(StandardCharsets.UTF_8);
    commands = process.outputWriter(StandardCharsets.UTF_8);
    assertEquals(ready, answers.readLine(), () -> String.join("\n", answers.lines().toList()));
  }

  /** Starts the servers on both addresses of a host. They end with its namespace at the latest. */
  static Traffic serve(Vpc vpc, Host at) throws IOException {
    return new Traffic(vpc.of(at), "serving", "serve", at.primary(), at.addresses().getLast());
  }

  /**
   * Opens the seven flows from the clients' subnet. Its low rate keeps a download's data in flight.
   */
  static Traffic open(Vpc vpc, String server) throws IOException {
    vpc.router().sh("tc qdisc replace dev clients root tbf rate 6mbit burst 16k latency 50ms");
    return new Traffic(vpc.of(Host.CLIENTS), "open", "open", server);
  }

  /**
   * Begins one end of an exchange of packets, whose only flow is called "packets".
   *
   * @param kind the number of an IP protocol, or {@code udp:PORT}
   * @param peer where ten packets a second go; "nobody" only listens
   */
  static Traffic packets(Namespace network, String kind, String peer) throws IOException {
    return new Traffic(network, "open", "packets", kind, peer);
  }

  /** Opens idle connections, which all later checks include. */
  void hold(int connections) throws IOException {
    tell("hold " + connections);
  }

  /** From now on sends so many requests a second to another server, each from a new UDP port. */
  void lookUp(int perSecond) throws IOException {
    tell("lookups " + perSecond);
  }

  /** Opens a connection that an FTP helper on port 8080 expects. All later checks include it. */
  void transferAsFtp() throws IOException {
    tell("ftp");
  }

  /** Opens further connections until the next check, which includes them. */
  void keepOpening() throws IOException {
    tell("more");
  }

  /** Returns the flows that carry nothing from now until the timeout. */
  List<String> dead(String after, Duration timeout) throws IOException {
    String[] answer = ask("check " + timeout.toSeconds()).split(";", 2);
    if (!answer[1].isEmpty()) {
      System.out.println("longest gaps " + after + ": " + answer[1]);
    }
    return Stream.of(answer[0].split(" ", -1)).filter(name -> !name.isEmpty()).toList();
  }

  /** TCP doubles its delay with each retransmission, so this waits much longer than a failover. */
  void assertAlive(String after) throws IOException {
    assertEquals(List.of(), dead(after, Duration.ofSeconds(60)), "dead " + after);
  }

  private void tell(String command) throws IOException {
    assertEquals("done", ask(command), command);
  }

  private String ask(String command) throws IOException {
    commands.write(command + "\n");
    commands.flush();
    return String.valueOf(answers.readLine());
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}

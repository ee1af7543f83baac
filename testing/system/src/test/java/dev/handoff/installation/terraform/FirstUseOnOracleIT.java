package dev.handoff.installation.terraform;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonObject;
import dev.handoff.manual.Excerpt;
import dev.handoff.testing.http.LoopbackServer;
import dev.handoff.testing.oci.Records;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * Goes the way of the tutorial for Oracle Cloud, with its commands and no more than its rights.
 *
 * <p>For the last five minutes nothing runs: the provider sleeps that long after it has deleted the
 * functions' application, whatever the cloud answers.
 */
class FirstUseOnOracleIT extends OraclePairCase {

  @Test
  void theTutorialWorks() throws Exception {
    try {
      install();
      failAService();
      failANode();
      checkAndDrill();
      shell.type("terraform plan -detailed-exitcode");
      removeEverything();
    } catch (AssertionError | RuntimeException e) {
      System.out.println(tenancy.functionLog());
      throw new AssertionError("refused: " + iam.refusals(), e);
    }
    assertEquals(Set.of(), iam.refusals());
    assertEquals(List.of(), iam.tooWide());
  }

  private void install() throws Exception {
    String process = haproxy("lb2");
    List<String> tutorial = Excerpt.OCI_COMMANDS.lines();
    String printed = shell.type(tutorial.getFirst());
    List<String> commands = ProxyPairCase.commandsIn(printed);
    assertEquals(tutorial.subList(1, tutorial.size()), commands);
    giveEachNodeItsOwnPublicIp(printed);

    commands.forEach(shell::type);

    assertEquals(List.of(), untagged());
    tenancy.confirmSubscriptions();
    awaitReady("lb2");
    assertEquals(process, haproxy("lb2"), "the service was restarted");
  }

  /** Returns the resources that a search for the installation's tag would miss. */
  private List<String> untagged() {
    return tenancy.records.ids().stream()
        .filter(id ->
            tenancy.records.find(id).orElseThrow().get("freeformTags") instanceof JsonObject tags
                && !tags.has("handoff"))
        .toList();
  }

  private void failAService() throws Exception {
    machines
        .get("lb2")
        .sh("mv /etc/haproxy/haproxy.cfg /root; systemctl kill --signal=KILL haproxy");

    awaitServed("lb1");
    await("an alert")
        .until(() ->
            tenancy.records.of("onstopic").stream()
                .flatMap(topic -> tenancy.topics.messages(Records.text(topic, "id")).stream())
                .anyMatch(mail -> mail.title().contains("lb1")));
    machines.get("lb2").sh("mv /root/haproxy.cfg /etc/haproxy");
    shell.type("handoff cleanup web");
    awaitReady("lb1");
  }

  private void failANode() throws Exception {
    machines.get("lb1").cutPower();

    awaitServed("lb2");
    machines.get("lb1").boot();
    awaitReady("lb2");
  }

  /**
   * The drill's client is outside the machines' network, so a server here plays the public IP. It
   * repeats the newest answer from there: on a busy machine, a process for each request would take
   * longer than the drill waits.
   */
  private void checkAndDrill() throws IOException {
    AtomicBoolean served = new AtomicBoolean(true);
    LoopbackServer internet =
        LoopbackServer.start(exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(served.get() ? 200 : 503, -1);
          }
        });
    parts.add(internet);
    String played = "127.0.0.1:" + internet.port();
    try (ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor()) {
      Future<?> asking =
          client.scheduleWithFixedDelay(() -> served.set(!ask().isEmpty()), 0, 1, TimeUnit.SECONDS);
      for (String line : Excerpt.OCI_FAILOVER.lines()) {
        shell.type(line.replace("203.0.113.10:8080", played));
      }
      assertFalse(asking.isDone(), "the client has ended early");
    }
    awaitServed("lb2");
    await("the metric of the alarm groups-down")
        .atMost(Duration.ofMinutes(3))
        .until(() -> tenancy.metrics.newest().containsKey("handoff GroupsDown web"));
  }

  private void removeEverything() throws Exception {
    shell.type("handoff destroy --yes");
    shell.type("handoff enroll --remove");
    tenancy.storage.empty();
    shell.type("terraform destroy");

    assertEquals(List.of(), tenancy.records.ids());
    assertEquals("lb2", ask());
  }

  private void awaitServed(String node) {
    await().untilAsserted(() -> assertEquals(node, ask()));
  }

  /** Waits until a node serves and {@code handoff status} finds nothing wrong. */
  private void awaitReady(String node) {
    awaitServed(node);
    awaitOk();
  }

  /** Returns the answer that a client of the public IP gets; empty if there is none. */
  private String ask() {
    followTheCloud();
    return machines.askAt(CARRIER);
  }

  private String haproxy(String node) throws IOException, InterruptedException {
    return machines.get(node).sh("systemctl show --value --property=MainPID haproxy");
  }
}

package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.WarningKind;
import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.Mail;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The HAProxy recipe, with both options of its page. While the backup has a fault, the status is
 * not OK, and one warning is mailed. Each test prints its times.
 */
@OnDemand
final class BackupFaultsTest extends RecipeCase {

  private static final String DIGEST = "/usr/local/lib/handoff/haproxy-digest";
  private static final String RENEW = "echo %s >/etc/haproxy/certs/site.pem";

  /** Longer than the slowest warning takes: ten minutes, a probe's interval, and the schedule's. */
  private static final Duration PATIENCE = Duration.ofSeconds(750);

  private interface Step {
    void run() throws Exception;
  }

  BackupFaultsTest() {
    super(Recipe.HAPROXY, "");
  }

  @BeforeAll
  void addsTheOptionsOfThePage() throws Exception {
    for (VirtualMachine node : trial.bed.nodes()) {
      node.write(DIGEST, Excerpt.HAPROXY_DIGEST_SCRIPT.text());
      node.sh("chmod +x " + DIGEST + "; mkdir /etc/haproxy/certs; " + RENEW.formatted("first"));
      node.sh(
          "echo 'allow: {commands: [/usr/sbin/haproxy, %s]}' >>/etc/handoff/beacon.yaml"
              .formatted(DIGEST));
      node.sh("systemctl restart handoff-beacon");
    }
    String spec = new RecipeFiles(Recipe.HAPROXY).specText();
    trial.bed.apply(
        spec.replace(
                "runs: everywhere\n",
                "runs: everywhere\n" + Excerpt.HAPROXY_BACKUP_CHECK.text().indent(8))
            + Excerpt.HAPROXY_DIGEST_PROBE.text());
    trial.bed.handoff("online --wait " + backup().name()).orFail();
  }

  @Test
  void aClosedPortIsReported() throws Exception {
    ClosedPort port = new ClosedPort(trial.bed, backup());
    assertReported(WarningKind.BACKUP_OUTSIDE_CHECK_FAILED, port::add, port::remove);
  }

  @Test
  void aLostTagIsReported() throws Exception {
    assertReported(
        WarningKind.FAILOVER_DENIED,
        () -> trial.bed.setTagged(backup(), false),
        () -> trial.bed.setTagged(backup(), true));
  }

  @Test
  void aBrokenConfigurationIsReported() throws Exception {
    assertReported(
        WarningKind.CANNOT_RESTART,
        () -> backup().sh("echo nonsense >>/etc/haproxy/haproxy.cfg"),
        () -> backup().sh("sed -i /nonsense/d /etc/haproxy/haproxy.cfg"));
  }

  @Test
  void aDifferentCertificateIsReported() throws Exception {
    assertReported(
        WarningKind.NODES_DIFFER,
        () -> trial.owner().sh(RENEW.formatted("second")),
        () -> backup().sh(RENEW.formatted("second")));
  }

  @Test
  void aRebootAndAChangeThatArrivesFiveMinutesLateRaiseNoWarning() throws Exception {
    int earlier = trial.bed.api().mails().size();
    Instant began = Instant.now();

    trial.owner().sh(RENEW.formatted("third"));
    backup().goDownForReboot();
    backup().boot();
    Thread.sleep(Duration.between(Instant.now(), began.plus(Duration.ofMinutes(5))));
    backup().sh(RENEW.formatted("third"));
    Thread.sleep(Duration.between(Instant.now(), began.plus(PATIENCE)));

    assertEquals(List.of(), mails("warning-raised", earlier));
    assertEquals("ok", level());
  }

  private void assertReported(WarningKind kind, Step fault, Step repair) throws Exception {
    StoredCluster stored = trial.bed.stored("web");
    int earlier = trial.bed.api().mails().size();

    fault.run();
    long raised = secondsUntilMail("warning-raised", earlier);
    String during = level();
    List<WarningKind> kinds =
        stored.record().warnings().stream()
            .filter(warning -> warning.raised() != null)
            .map(warning -> warning.warning().kind())
            .toList();
    // A second mail would come with the next evaluation.
    trial.bed.lambda().runSchedule();
    repair.run();
    long cleared = secondsUntilMail("warning-cleared", earlier);

    List<Mail> mails = mails("warning-raised", earlier);
    System.out.printf(
        "%s: mailed after %d s, cleared %d s after the repair%n%s%n", kind, raised, cleared, mails);
    assertEquals(List.of(kind), kinds);
    assertEquals("degraded", during);
    assertEquals(1, mails.size(), mails::toString);
    assertEquals("ok", level());
  }

  private long secondsUntilMail(String event, int earlier) {
    Instant began = Instant.now();
    Awaitility.await(event).atMost(PATIENCE).until(() -> !mails(event, earlier).isEmpty());
    return Duration.between(began, Instant.now()).toSeconds();
  }

  private List<Mail> mails(String event, int earlier) {
    return trial.bed.api().mails().stream()
        .skip(earlier)
        .filter(mail -> mail.event().equals(event))
        .toList();
  }

  private String level() {
    return trial.bed.status().get("level").getAsString();
  }

  private VirtualMachine backup() {
    return trial.bed.peerOf(trial.owner());
  }
}

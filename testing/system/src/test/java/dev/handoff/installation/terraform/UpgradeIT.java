package dev.handoff.installation.terraform;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.controller.record.ActiveWarning;
import dev.handoff.events.ClusterEvent.OutageEnded;
import dev.handoff.events.WarningKind;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.SelfFencing;
import dev.handoff.manual.Excerpt;
import dev.handoff.recipes.Requests;
import dev.handoff.recipes.SshLogin;
import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.FirstRelease;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.Mail;
import dev.handoff.testbed.SteadyClient;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.MotoServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Installs the real {@linkplain FirstRelease version 0.1.0} by its tutorial, upgrades it to this
 * build by the guide, and rolls it back. Clients ask a proxy and an exclusive service meanwhile.
 *
 * <p>Terraform applies the modules of both versions to moto, and the test bed then runs the zip in
 * {@code vendor/}. {@code handoff doctor} is left out, because the test bed has no IAM.
 */
@OnDemand
@Requires({
  Tool.GIT,
  Tool.TERRAFORM,
  Tool.MOTO,
  Tool.ROOT,
  Tool.DEBOOTSTRAP,
  Tool.IPROUTE2,
  Tool.NFTABLES,
  Tool.SSH,
  Tool.CURL
})
@SuppressWarnings("NullAway.Init") // set before the test
final class UpgradeIT {

  /**
   * Both servers answer with the node's name. The exporter does nothing, and fails if its file is
   * missing.
   */
  private static final String SERVERS =
      """
      answer="http-request return status 200 content-type text/plain string $(cat /etc/hostname)"
      printf 'frontend web\\n bind :80\\n no log\\n %s\\n' "$answer" >>/etc/haproxy/haproxy.cfg
      printf 'frontend app\\n mode http\\n timeout client 9s\\n bind :8080\\n %s\\n' "$answer" >/etc/app.cfg
      cd /etc/systemd/system
      printf '[Service]\\nExecStart=/usr/sbin/haproxy -db -f /etc/app.cfg\\nSuccessExitStatus=143\\n' >app.service
      printf '[Service]\\nExecStartPre=test -e /etc/exporter.cfg\\nExecStart=sleep infinity\\n' >exporter.service
      touch /etc/exporter.cfg
      """;

  /**
   * What the user adds to the spec of {@code init}. 0.2.0 refuses it, because it does not say what
   * happens if the owner is cut off, and one address has no prefix.
   */
  private static final String APP_GROUP =
      """
        app:
          resources:
            internal: {type: private-ip, address: 10.0.1.50, prefix: 24}
            spare: {type: private-ip, address: 10.0.1.51}
            server: {type: systemd, unit: app, stop-timeout: 5s, monitor: {tcp: 8080}}
            exporter: {type: systemd, unit: exporter, stop-timeout: 2s, critical: false}
      """;

  private static final String PROXY = "http://" + AwsAccount.ELASTIC_IP + "/";
  private static final String APP = "http://10.0.1.50:8080/";
  private static final String SELF_FENCING = "self-fencing: {do: stop}\n";

  /** Longer than the heartbeat timeout, so a lease that a step has lost would end meanwhile. */
  private static final Duration AFTERMATH = Duration.ofSeconds(20);

  private static final Duration LONGEST_GAP = Duration.ofSeconds(45);

  private TestBed bed;
  private StoredCluster stored;
  private Workstation shell;
  private Path oldCommand;
  private Path newCommand;
  private Path command;

  @BeforeEach
  void servesWithoutHandoff() throws Exception {
    Build release = FirstRelease.build();
    bed =
        TestBed.boot(
            List.of(Host.NODE_A, Host.NODE_B_BESIDE_A), "haproxy" + SshLogin.PACKAGES, SERVERS);
    bed.deploy(release);
    oldCommand = bed.folder().resolve("handoff");
    newCommand = bed.folder().resolve("new");
    Build.OWN.unpack(newCommand);
    SshLogin.allow(bed);
    bed.prepareForTerraform();
    bed.assign(
        new Address.ElasticIp("address", "eipalloc-0ccc", null, Map.of()), bed.node(Host.NODE_A));
    stored = bed.stored("web");
    String ssh = "cd " + bed.folder() + " && ./ssh";
    shell = bed.own(new Workstation(bed.folder(), MotoServer.shared().endpoint(), ssh));
  }

  @AfterEach
  void leavesNothingBehind() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  @Test
  void anUpgradeAndARollbackLoseNothingAndFailOverAtEachStage() throws Throwable {
    installTheFirstRelease();
    makeHistory();
    ActiveWarning warning = breakTheExporter();
    List<JsonObject> history = history();

    undisturbed("the function's upgrade", this::upgradeTheFunction);
    assertHistoryBeginsWith(history);
    assertEquals(Optional.of(warning), exporterWarning());
    repairTheExporter();
    cutPower("with the new function and the old beacons");

    undisturbed("the beacons' upgrade", this::upgradeTheBeacons);
    cutPower("after the upgrade");

    undisturbed("the upgrade steps", this::followTheUpgradeSteps);
    assertHistoryBeginsWith(history);
    List<JsonObject> laterHistory = history();

    undisturbed("the rollback", this::rollBack);
    assertHistoryBeginsWith(history);
    assertEquals(identities(laterHistory), identities(history().subList(0, laterHistory.size())));
    cutPower("after the rollback");
    assertEquals(Optional.empty(), stored.record().availabilityOf("app"));
  }

  private void installTheFirstRelease() throws Exception {
    install(oldCommand);
    assertTrue(shell.type("handoff --version").contains("0.1.0"));
    String printed =
        shell.type(
            bed.account()
                .withIds(
                    "handoff init --cloud aws --node node-a=i-0aaa,node-b=i-0bbb --address"
                        + " elastic-ip --service haproxy --port 80 --email ops@example.org"));
    edit("terraform.tfvars", "(?m)^name *=.*", "name = \"" + bed.installation() + "\"");
    edit("cluster.yaml", "\\z", APP_GROUP);
    for (String line : ProxyPairCase.commandsIn(printed)) {
      shell.type(line);
    }
    awaitHealth();
    assertVersions(oldCommand, oldCommand);
  }

  /** Ends with both groups on one node, so that each power loss strikes both. */
  private void makeHistory() throws Exception {
    for (String node : List.of("node-a", "node-b")) {
      shell.type("handoff standby " + node + " --yes");
      shell.type("handoff online " + node);
      awaitHealth();
    }
  }

  private ActiveWarning breakTheExporter() throws Exception {
    // A service that has never run for ten seconds would get another warning.
    Thread.sleep(Duration.ofSeconds(10));
    owner().sh("rm /etc/exporter.cfg; systemctl kill --signal=KILL exporter");
    bed.await(
        "the warning's mail",
        () ->
            exporterWarning().isPresent()
                && mailsFrom(0).stream().anyMatch(mail -> mail.subject().contains("without")));
    return exporterWarning().orElseThrow();
  }

  private void repairTheExporter() throws Exception {
    int earlier = bed.api().mails().size();
    owner().sh("touch /etc/exporter.cfg");
    shell.type("handoff cleanup app");
    bed.await(
        "the warning's all-clear",
        () -> mailsFrom(earlier).stream().anyMatch(mail -> mail.event().equals("warning-cleared")));
    awaitHealth();
  }

  private Optional<ActiveWarning> exporterWarning() {
    return ActiveWarning.findRaised(stored.record(), WarningKind.OPTIONAL_SERVICE_DOWN, "app");
  }

  private void upgradeTheFunction() throws Exception {
    install(newCommand);
    follow(Excerpt.UPGRADE_WITH_TERRAFORM);
    assertVersions(newCommand, oldCommand);
  }

  private void upgradeTheBeacons() throws Exception {
    follow(Excerpt.UPGRADE_BEACONS);
    assertVersions(newCommand, newCommand);
  }

  /** Follows the changelog's steps for the protection, the prefix and the outside check. */
  private void followTheUpgradeSteps() throws Exception {
    assertRefused("handoff apply cluster.yaml", "self-fencing", "prefix");
    assertEquals(OutsideCheck.OnFail.ALERT, outsideCheckAction());

    edit("cluster.yaml", "\\z", SELF_FENCING);
    edit("cluster.yaml", "10.0.1.51}", "10.0.1.51, prefix: none}");
    shell.type("handoff apply cluster.yaml");

    assertEquals(SelfFencing.Action.STOP, stored.record().spec().selfFencing().action());
    assertEquals(OutsideCheck.OnFail.MOVE, outsideCheckAction());
  }

  private OutsideCheck.OnFail outsideCheckAction() {
    return Objects.requireNonNull(stored.record().spec().group("web").orElseThrow().outside())
        .onFail();
  }

  /** The guide's edits must give a file that 0.1.0 reads as the spec that is stored. */
  private void rollBack() throws Exception {
    ClusterSpec spec = stored.record().spec();
    install(oldCommand);
    assertRefused("handoff validate cluster.yaml", "prefix", "after");
    edit("cluster.yaml", ", prefix: none", "");
    edit("cluster.yaml", "do: stop", "do: stop, after: 4s");
    edit("cluster.yaml", "outside-check: \\{", "outside-check: {on-fail: move, ");
    assertRefused("handoff validate cluster.yaml", "timeout");
    edit(
        "cluster.yaml",
        "\\z",
        "heartbeat: {timeout: " + spec.beat().timeout().toSeconds() + "s}\n");

    follow(Excerpt.ROLL_BACK_BEACONS);
    follow(Excerpt.ROLL_BACK_WITH_TERRAFORM);
    assertVersions(oldCommand, oldCommand);
    assertEquals(spec, stored.record().spec());

    shell.type("handoff apply cluster.yaml");
    assertEquals(spec, stored.record().spec());
  }

  /**
   * Runs a step beside two clients. It must lose no request, and restart, move and report nothing.
   */
  private void undisturbed(String what, Executable step) throws Throwable {
    VirtualMachine owner = owner();
    List<String> processes = serverProcesses();
    int moves = bed.api().changes().size();
    int mails = bed.api().mails().size();
    long entries = stored.nextEntry();
    System.out.println("== " + what);
    try (var proxy = client(Host.INTERNET, PROXY);
        var app = client(Host.CLIENTS, APP)) {
      step.execute();
      Thread.sleep(AFTERMATH);
      bed.lambda().runSchedule();
      proxy.assertAllAnswersAre(owner.name());
      app.assertAllAnswersAre(owner.name());
      assertEquals(processes, serverProcesses(), "a server was started or stopped");
      assertEquals(moves, bed.api().changes().size(), "an address was moved");
      assertEquals(
          List.of(),
          stored.eventsFrom(entries).stream().filter(OutageEnded.class::isInstance).toList());
      assertEquals(
          List.of(),
          mailsFrom(mails).stream().filter(mail -> !mail.severity().equals("info")).toList());
    } catch (AssertionError e) {
      throw new AssertionError(what + ": " + e.getMessage() + "\n" + bed.diagnosis(), e);
    }
  }

  private SteadyClient client(Host from, String url) throws IOException {
    return new SteadyClient(bed.vpc().of(from), url, bed.folder().resolve(from.name() + ".txt"));
  }

  private List<String> serverProcesses() throws IOException, InterruptedException {
    List<String> processes = new ArrayList<>();
    for (VirtualMachine node : bed.nodes()) {
      processes.add(node.show("haproxy", "MainPID"));
      processes.add(node.show("app", "MainPID"));
    }
    return processes;
  }

  /** Cuts the owner's power, waits until the other node serves both groups, and boots the first. */
  private void cutPower(String when) throws Exception {
    VirtualMachine owner = owner();
    VirtualMachine backup = bed.peerOf(owner);
    int mails = bed.api().mails().size();
    try (var proxy = new Requests(request(Host.INTERNET, PROXY));
        var app = new Requests(request(Host.CLIENTS, APP))) {
      await().until(() -> proxy.sinceLastFailure().toSeconds() >= 2);
      owner.cutPower();
      bed.await("the failover " + when, () -> serves(backup));
      await().until(() -> proxy.sinceLastFailure().toSeconds() >= 3);
      await().until(() -> app.sinceLastFailure().toSeconds() >= 3);
      String gaps =
          "a power loss %s: the proxy's gap is %s, the exclusive service's %s"
              .formatted(when, proxy.gap(), app.gap());
      System.out.println("== " + gaps);
      assertTrue(proxy.gap().compareTo(LONGEST_GAP) < 0, gaps);
      assertTrue(app.gap().compareTo(LONGEST_GAP) < 0, gaps);
    }
    bed.await(
        "the failover's mail",
        () -> mailsFrom(mails).stream().anyMatch(mail -> mail.event().equals("owner-changed")));
    bed.startAll();
    awaitHealth();
    assertEquals(backup, owner());
    assertEquals("0", owner.show("app", "MainPID"), "the exclusive service runs twice");
    assertNotEquals("0", owner.show("haproxy", "MainPID"), "the backup runs no proxy");
  }

  private boolean serves(VirtualMachine node) {
    return node.name().equals(Program.of(request(Host.INTERNET, PROXY)).run().output())
        && node.name().equals(Program.of(request(Host.CLIENTS, APP)).run().output());
  }

  private List<String> request(Host from, String url) {
    return bed.vpc()
        .of(from)
        .command("curl", "--noproxy", "*", "--silent", "--fail", "--max-time", "1", url);
  }

  private VirtualMachine owner() {
    return bed.holderOf(stored.record().spec().addresses().findFirst().orElseThrow());
  }

  private void awaitHealth() throws Exception {
    bed.await("the end of all moves", () -> stored.isAtRest() && !bed.api().isMoving());
    bed.await(
        "the status OK",
        () -> {
          bed.lambda().runSchedule();
          return shell.attempt("handoff status").output().startsWith("Cluster web: OK");
        });
  }

  /** Waits until the function and both beacons report the versions of these commands. */
  private void assertVersions(Path ofFunction, Path ofBeacons) throws Exception {
    String function = versionOf(ofFunction);
    String beacons = versionOf(ofBeacons);
    bed.await(
        "the function " + function,
        () -> function.equals(stored.record().observations().controllerVersion()));
    for (VirtualMachine node : bed.nodes()) {
      bed.await(
          "the beacon " + beacons,
          () -> beacons.equals(stored.beat(node).orElseThrow().beacon().version()));
    }
  }

  private static String versionOf(Path command) {
    String printed = Program.of(command + "/bin/handoff", "--version").run().orFail().output();
    return printed.strip().split("\\s+", -1)[1];
  }

  private List<JsonObject> history() {
    return shell
        .type("handoff history --json --limit 1000")
        .lines()
        .map(line -> JsonParser.parseString(line).getAsJsonObject())
        .toList();
  }

  private void assertHistoryBeginsWith(List<JsonObject> earlier) {
    assertTrue(earlier.toString().contains("owner-changed"), earlier::toString);
    assertEquals(earlier, history().subList(0, earlier.size()));
  }

  /** Returns what 0.1.0 shows even of an event that it does not know. */
  private static List<String> identities(List<JsonObject> history) {
    return history.stream().map(entry -> entry.get("number") + " " + entry.get("at")).toList();
  }

  private List<Mail> mailsFrom(int first) {
    return bed.api().mails().stream().skip(first).toList();
  }

  private void install(Path unpacked) throws IOException {
    command = unpacked;
    shell.usePackage(command, bed.lambda().endpoint());
  }

  private void follow(Excerpt steps) throws IOException {
    for (String line : steps.lines()) {
      if (line.equals("terraform apply")) {
        deploy(line);
      } else if (!line.equals("handoff doctor")) {
        shell.type(line);
      }
    }
  }

  /** The cluster's data is in DynamoDB Local, so only this check sees a table that is replaced. */
  private void deploy(String line) throws IOException {
    List<String> destroyed =
        shell.type(line).lines().filter(each -> each.matches(".*\\.aws_.*: Destroying.*")).toList();
    assertEquals(List.of(), destroyed);
    bed.replaceFunction(shell.directory.resolve("vendor/handoff-aws-lambda.zip"));
    install(command);
  }

  private void assertRefused(String line, String... words) {
    Program.Result result = shell.attempt(line);
    assertEquals(2, result.code(), result::output);
    for (String word : words) {
      assertTrue(result.output().contains(word), result::output);
    }
  }

  private void edit(String file, String pattern, String replacement) throws IOException {
    Path path = shell.directory.resolve(file);
    String before = Files.readString(path);
    String after = before.replaceFirst(pattern, replacement);
    assertNotEquals(before, after, file + " has no " + pattern);
    Files.writeString(path, after);
  }
}

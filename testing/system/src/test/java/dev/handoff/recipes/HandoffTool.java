package dev.handoff.recipes;

import com.google.gson.JsonObject;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.LambdaService.Start;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** A build of Handoff, operated by its command. */
final class HandoffTool implements FailoverTool {

  /** A table has more moves in a few minutes than the default allows in an hour. */
  static final String MANY_MOVES = "limits: {max-moves: 1000}\n";

  private static final Duration LAST_MAIL = Duration.ofSeconds(10);

  private final TestBed bed;
  private final Build build;
  private final Start start;
  private final RecipeFiles files;
  private final ClusterSpec spec;
  private final String group;

  HandoffTool(TestBed bed, Build build, Start start, RecipeFiles files) throws IOException {
    this.start = start;
    this.bed = bed;
    this.build = build;
    this.files = files;
    spec = files.spec();
    group = spec.groups().getFirst().name();
  }

  @Override
  public void install() throws Exception {
    bed.deploy(build, start);
    // Only its connections with TLS keep clear of a floating source address, and real ones have
    // TLS.
    if (files.recipe() == Recipe.POSTFIX) {
      bed.encryptStore();
    }
    bed.enroll(spec.cluster(), files.beaconSettings());
  }

  @Override
  public void start() throws IOException {
    bed.apply(files.specText() + MANY_MOVES);
  }

  @Override
  public void awaitReady() throws Exception {
    bed.await(
        "the status OK",
        () -> {
          // The command takes a second of a processor, so it is not asked without a pause.
          Thread.sleep(Duration.ofSeconds(1));
          bed.lambda().runSchedule();
          return bed.status().get("level").getAsString().equals("ok");
        });
  }

  @Override
  public void move(VirtualMachine from, VirtualMachine to) {
    bed.handoff("move " + group + " " + to.name());
  }

  @Override
  public void standby(VirtualMachine node) {
    bed.handoff("standby " + node.name()).orFail();
  }

  @Override
  public List<String> disagreements(Observation seen) {
    JsonObject first = bed.status().getAsJsonArray("groups").get(0).getAsJsonObject();
    List<String> found =
        new ArrayList<>(Agreement.ofStatus(seen, first.getAsJsonObject("availability")));
    try {
      Awaitility.await().atMost(LAST_MAIL).until(() -> Agreement.ofMails(seen).isEmpty());
    } catch (ConditionTimeoutException _) {
      found.addAll(Agreement.ofMails(seen));
    }
    return found;
  }

  @Override
  public void recover(Event event, VirtualMachine struck) throws Exception {
    switch (event) {
      case CRASH, HANG -> spec.groups().forEach(each -> type("cleanup " + each.name()));
      case STANDBY -> type("online " + struck.name());
      case MOVE, MOVE_WITHOUT_DOWNLOAD -> type("clear " + group);
      case MOVE_WHILE_EC2_IS_DOWN -> bed.handoff("clear " + group);
      case POWER_LOSS, REBOOT, SWITCHOVER, KILLED_PRIMARY, LOST_ETCD, PARTITION -> {}
    }
    // With two addresses, each belongs on its own node. The failback would take two minutes.
    if (spec.groups().size() > 1) {
      awaitReady();
      type("move " + group + " " + struck.name());
      type("clear " + group);
    }
  }

  private void type(String command) {
    bed.handoff(command).orFail();
  }
}

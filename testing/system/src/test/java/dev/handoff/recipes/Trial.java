package dev.handoff.recipes;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.recipes.LongConnection.Fate;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.LambdaService.Start;
import dev.handoff.testbed.Mail;
import dev.handoff.testbed.Namespace;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One recipe under one {@link FailoverTool} on a test bed of its own. It plays event after event.
 */
final class Trial {

  /** An event is over when no request has failed for this long, and no address is moving. */
  private static final Duration QUIET = Duration.ofSeconds(4);

  /** How long clients wait before the trial gives up. */
  static final Duration PATIENCE = Duration.ofSeconds(45);

  /** TCP doubles its delay with each retransmission, so a connection returns after the gap. */
  private static final Duration RETRANSMISSION = Duration.ofSeconds(20);

  private static final Duration ONE_ANSWER = Duration.ofMillis(1500);

  final TestBed bed;
  private final Recipe recipe;
  private final ClusterSpec spec;
  private final FailoverTool tool;

  /** The voter of a database, or the receiver of mail; null: the recipe needs neither. */
  private @Nullable VirtualMachine third;

  private interface ToolFactory {
    FailoverTool on(TestBed bed, RecipeFiles files) throws IOException;
  }

  private Trial(Recipe recipe, String morePackages, ToolFactory factory) throws Exception {
    RecipeFiles files = new RecipeFiles(recipe);
    this.recipe = recipe;
    spec = files.spec();
    boolean needsOneSubnet = spec.addresses().anyMatch(Address.PrivateIp.class::isInstance);
    List<Host> hosts = List.of(Host.NODE_A, needsOneSubnet ? Host.NODE_B_BESIDE_A : Host.NODE_B);
    bed = TestBed.boot(hosts, files.packages() + morePackages);
    try {
      tool = factory.on(bed, files);
      setUp(files);
    } catch (Exception | AssertionError e) {
      bed.close();
      throw e;
    }
  }

  static Trial withHandoff(Recipe recipe, Build build, Start start) throws Exception {
    return withHandoff(recipe, "", build, start);
  }

  static Trial withHandoff(Recipe recipe, String morePackages, Build build, Start start)
      throws Exception {
    return new Trial(
        recipe, morePackages, (bed, files) -> new HandoffTool(bed, build, start, files));
  }

  static Trial withKeepalived(Recipe recipe) throws Exception {
    return new Trial(recipe, " " + KeepalivedTool.PACKAGES, KeepalivedTool::new);
  }

  private void setUp(RecipeFiles files) throws Exception {
    Map<String, String> placeholders = recipe.prepare(bed, files);
    if (recipe.database().isPresent()) {
      third = FarEnd.boot(bed, Host.SERVERS, files.packages());
      files.setUp(third, placeholders);
    } else if (recipe == Recipe.POSTFIX) {
      third = MailReceiver.boot(bed, files.packages());
    }
    FarEnd.start(bed);
    tool.install();
    for (VirtualMachine node : bed.nodes()) {
      files.setUp(node, placeholders);
      if (recipe.isGateway()) {
        bed.vpc().turnOffSourceCheck(node.host());
      }
    }
    for (int i = 0; i < spec.groups().size(); i++) {
      for (Address address : spec.groups().get(i).addresses()) {
        bed.assign(address, bed.nodes().get(i));
      }
    }
    bed.await("the packets", () -> !bed.api().isMoving());
    tool.start();
    awaitRest();
  }

  void setDelays(Delays delays) {
    bed.api().setDelays(delays);
  }

  /** Returns the node that the packets for the spec's first address reach now. */
  VirtualMachine owner() {
    return bed.holderOf(spec.addresses().findFirst().orElseThrow());
  }

  Namespace clients() {
    return bed.vpc().of(recipe.client);
  }

  /** Returns the command line of one short request. A database's client is on the third machine. */
  List<String> request(String server) {
    return recipe
        .protocol()
        .command(clients(), third == null ? Path.of("/") : third.root(), server);
  }

  /**
   * Returns the recipe's database.
   *
   * @throws java.util.NoSuchElementException if it has none
   */
  Database database() {
    return recipe
        .database()
        .map(kind -> new Database(kind, bed, Objects.requireNonNull(third)))
        .orElseThrow();
  }

  /** Plays an event on the owner, and brings the cluster back to rest. */
  Outcome play(Event event) throws Exception {
    VirtualMachine struck = owner();
    Outcome outcome = measure(event, struck);
    bed.api().setEc2Down(false);
    if (event == Event.CRASH || event == Event.HANG) {
      struck.sh(recipe.repair());
    } else if (!struck.isOn()) {
      struck.boot();
    } else if (recipe.database().isPresent()) {
      database().repair(event, struck);
    }
    tool.recover(event, struck);
    awaitRest();
    return outcome;
  }

  void awaitRest() throws Exception {
    if (recipe.database().isPresent()) {
      database().awaitReplica();
    }
    tool.awaitReady();
    bed.await("the end of all moves", () -> !bed.api().isMoving());
    for (String server : recipe.servers()) {
      bed.await("an answer from " + server, () -> Program.of(request(server)).run().code() == 0);
    }
  }

  private Outcome measure(Event event, VirtualMachine struck) throws Exception {
    boolean isHttp = recipe.protocol() == Protocol.HTTP;
    boolean downloads = isHttp && event != Event.MOVE_WITHOUT_DOWNLOAD;
    String first = recipe.servers().getFirst();
    List<Requests> requests = recipe.servers().stream().map(s -> new Requests(request(s))).toList();
    try (LongConnection download = downloads ? LongConnection.download(clients(), first) : null;
        LongConnection idle = isHttp ? LongConnection.idle(clients(), first) : null) {
      // The event comes at any moment between two checks, beats or adverts.
      Thread.sleep(ThreadLocalRandom.current().nextLong(1500, 3500));
      int earlier = bed.api().mails().size();
      Supplier<List<Mail>> mails = () -> bed.api().mails().stream().skip(earlier).toList();
      cause(event, struck);
      boolean isServed = awaitQuiet(requests, event, struck);
      requests.forEach(Requests::close);
      Duration gap =
          requests.stream().map(Requests::gap).max(Comparator.naturalOrder()).orElseThrow();
      List<String> disagreements =
          new ArrayList<>(
              tool.disagreements(
                  new Observation(event, struck.name(), owner().name(), isServed, gap, mails)));
      if (recipe == Recipe.POSTFIX) {
        disagreements.addAll(new MailReceiver(Objects.requireNonNull(third)).complaints(owner()));
      }
      int failed = requests.stream().mapToInt(Requests::failed).sum();
      return new Outcome(
          isServed, gap, failed, fate(download), fate(idle), mails.get(), disagreements);
    } finally {
      requests.forEach(Requests::close);
    }
  }

  private void cause(Event event, VirtualMachine struck) throws Exception {
    VirtualMachine other = bed.nodes().get(1 - bed.nodes().indexOf(struck));
    bed.api().setEc2Down(event == Event.MOVE_WHILE_EC2_IS_DOWN);
    switch (event) {
      case CRASH -> struck.sh(recipe.crash());
      case HANG -> struck.sh(recipe.hang());
      case POWER_LOSS -> struck.cutPower();
      case REBOOT -> struck.goDownForReboot();
      case MOVE, MOVE_WITHOUT_DOWNLOAD, MOVE_WHILE_EC2_IS_DOWN -> tool.move(struck, other);
      case STANDBY -> tool.standby(struck);
      case SWITCHOVER, KILLED_PRIMARY, LOST_ETCD, PARTITION -> database().cause(event, struck);
    }
  }

  /** Returns whether the clients were served again in time. */
  private boolean awaitQuiet(List<Requests> requests, Event event, VirtualMachine struck) {
    try {
      // A request fails only after its timeout, so the last move must be that long ago too.
      Awaitility.await()
          .pollDelay(QUIET.minus(ONE_ANSWER))
          .pollInterval(Duration.ofMillis(100))
          .during(ONE_ANSWER)
          .atMost(PATIENCE)
          .until(() ->
              !bed.api().isMoving()
                  && !(event.needsAMove() && owner().equals(struck))
                  && requests.stream()
                      .allMatch(r -> r.sinceLastFailure().plus(ONE_ANSWER).compareTo(QUIET) > 0));
      return true;
    } catch (ConditionTimeoutException _) {
      return false;
    }
  }

  private @Nullable Fate fate(@Nullable LongConnection connection) throws InterruptedException {
    return connection == null
        ? null
        : connection.fate(recipe.isGateway() ? RETRANSMISSION : ONE_ANSWER);
  }

  void close() throws Exception {
    bed.close();
  }
}

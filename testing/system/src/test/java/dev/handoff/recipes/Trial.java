package dev.handoff.recipes;

import dev.handoff.events.OutsideReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.recipes.LongConnection.Fate;
import dev.handoff.testbed.Delays;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.LambdaService.Start;
import dev.handoff.testbed.Mail;
import dev.handoff.testbed.Namespace;
import dev.handoff.testbed.StoredCluster;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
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

  /** How long a client may take to learn of a move, for each thousand clients and beyond that. */
  private static final Duration TO_TELL_A_THOUSAND = Duration.ofSeconds(2);

  private static final Duration TO_TELL = Duration.ofSeconds(7);

  /** Argument: the namespace behind the NAT. */
  private static final String NAT =
      """
      sysctl -q net.ipv4.ip_forward=1
      ip link add name inside up type veth peer name eth0 netns $0
      ip address add 192.168.77.1/24 dev inside
      ip -n $0 address add 192.168.77.2/24 dev eth0
      ip -n $0 link set eth0 up
      ip -n $0 route add default via 192.168.77.1
      nft 'table ip nat { chain out { type nat hook postrouting priority 100; iifname inside masquerade; }; }'
      """;

  final TestBed bed;
  private final Recipe recipe;
  private final ClusterSpec spec;
  private final FailoverTool tool;

  /** The voter of a database, or the receiver of mail; null: the recipe needs neither. */
  private @Nullable VirtualMachine third;

  /** Where the clients with long connections are. For a server, one place is behind a NAT. */
  private final List<Namespace> places = new ArrayList<>();

  private Delays delays = Delays.USUAL;
  private int crowdSize;

  private interface ToolFactory {
    FailoverTool on(TestBed bed, RecipeFiles files) throws IOException;
  }

  private Trial(RecipeFiles files, String morePackages, ToolFactory factory) throws Exception {
    recipe = files.recipe();
    spec = files.spec();
    bed = TestBed.boot(files.suite(), hostsFor(spec), files.packages() + morePackages, "");
    try {
      tool = factory.on(bed, files);
      setUp(files);
    } catch (Exception | AssertionError e) {
      bed.close();
      throw e;
    }
  }

  static Trial withHandoff(RecipeFiles files, Start start) throws Exception {
    return withHandoff(files, "", start);
  }

  static Trial withHandoff(RecipeFiles files, String morePackages, Start start) throws Exception {
    return new Trial(
        files, morePackages, (bed, _) -> new HandoffTool(bed, files.build(), start, files));
  }

  /** Returns two nodes, which share a subnet only if the spec needs that. */
  static List<Host> hostsFor(ClusterSpec spec) {
    boolean needsOneSubnet = spec.addresses().anyMatch(Address.PrivateIp.class::isInstance);
    return List.of(Host.NODE_A, needsOneSubnet ? Host.NODE_B_BESIDE_A : Host.NODE_B);
  }

  static Trial withKeepalived(RecipeFiles files) throws Exception {
    return new Trial(files, " " + KeepalivedTool.PACKAGES, KeepalivedTool::new);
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
    places.add(clients());
    if (!recipe.isGateway()) {
      Namespace inside = Namespace.create("inside");
      bed.own(inside::remove);
      clients().sh(NAT, inside.name());
      places.add(inside);
    }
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
    this.delays = delays;
    bed.api().setDelays(delays);
  }

  /** Opens so many further idle connections before each event. */
  void setCrowd(int size) {
    crowdSize = size;
  }

  /** Returns the node that the packets for the spec's first address reach now. */
  VirtualMachine owner() {
    return bed.holderOf(spec.addresses().findFirst().orElseThrow());
  }

  Namespace clients() {
    return bed.vpc().of(recipe.client);
  }

  /** Returns the command line of one short request. */
  List<String> request(String server) {
    return command(recipe.protocol().request, server);
  }

  /**
   * Returns the command line of a client's script, which gets the server as {@code $0}. A
   * database's client uses the programs of the third machine, or else those of a node.
   */
  List<String> command(String script, String server) {
    VirtualMachine programs = recipe == Recipe.SHARED_DISK ? bed.nodes().getFirst() : third;
    return programs == null
        ? clients().command("sh", "-c", script, server)
        : clients().command("chroot", programs.root().toString(), "sh", "-c", script, server);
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
      bed.startAll();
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

  /** Waits until the controller has seen the outside-check pass on the owner, so that it counts. */
  void awaitOutsideCheck() throws Exception {
    StoredCluster stored = bed.stored(spec.cluster());
    bed.await(
        "a pass of the outside-check",
        () ->
            stored
                .beat(bed.peerOf(owner()))
                .flatMap(beat -> beat.findOutsideReport(spec.groups().getFirst(), owner().name()))
                .filter(OutsideReport::passes)
                .isPresent());
    bed.lambda().runSchedule();
  }

  private Outcome measure(Event event, VirtualMachine struck) throws Exception {
    boolean isHttp = recipe.protocol() == Protocol.HTTP;
    boolean downloads = isHttp && event != Event.MOVE_WITHOUT_DOWNLOAD;
    String first = recipe.servers().getFirst();
    List<Requests> requests = recipe.servers().stream().map(s -> new Requests(request(s))).toList();
    try (LongClients open = isHttp ? new LongClients(places, first, downloads, crowdSize) : null) {
      // The event comes at any moment between two checks, beats or adverts.
      Thread.sleep(ThreadLocalRandom.current().nextLong(1500, 3500));
      int earlier = bed.api().mails().size();
      Supplier<List<Mail>> mails = () -> bed.api().mails().stream().skip(earlier).toList();
      Instant caused = Instant.now();
      cause(event, struck);
      boolean isServed = awaitQuiet(requests, event, struck);
      requests.forEach(Requests::close);
      boolean hasMoved = !owner().equals(struck);
      Duration told = open == null || !hasMoved ? null : awaitTold(open, event);
      Duration gap =
          requests.stream().map(Requests::gap).max(Comparator.naturalOrder()).orElseThrow();
      List<String> disagreements =
          new ArrayList<>(
              tool.disagreements(
                  new Observation(event, struck.name(), owner().name(), isServed, gap, mails)));
      if (recipe == Recipe.POSTFIX) {
        disagreements.addAll(new MailReceiver(Objects.requireNonNull(third)).complaints(owner()));
      }
      if (crowdSize > 0 && event == Event.MOVE && hasLostALink(caused)) {
        disagreements.add("the resets have taken a link down");
      }
      int failed = requests.stream().mapToInt(Requests::failed).sum();
      Duration patience = recipe.isGateway() ? RETRANSMISSION : ONE_ANSWER;
      Fate download = open == null ? null : open.ofDownloads(patience);
      Fate idle = open == null ? null : open.ofIdle(patience);
      Duration called = hasMoved ? Duration.between(caused, bed.api().lastChange()) : null;
      return new Outcome(
          isServed, gap, failed, download, idle, told, called, mails.get(), disagreements);
    } finally {
      requests.forEach(Requests::close);
    }
  }

  private boolean hasLostALink(Instant since) throws Exception {
    String count =
        "journalctl -u handoff-beacon --since @%d | grep -c 'link to .*: down' || :"
            .formatted(since.getEpochSecond());
    for (VirtualMachine node : bed.nodes()) {
      if (!node.sh(count).equals("0")) {
        return true;
      }
    }
    return false;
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

  /** Returns {@link Outcome#told}. Nobody tells the clients of a gateway or of a dead machine. */
  private @Nullable Duration awaitTold(LongClients open, Event event) throws InterruptedException {
    Instant moved = bed.api().changes().getLast().at().plus(delays.packets());
    Instant limit = moved.plus(TO_TELL).plus(TO_TELL_A_THOUSAND.multipliedBy(crowdSize / 1000));
    boolean isExpected = !recipe.isGateway() && event != Event.POWER_LOSS;
    while (isExpected && open.closedAt().isEmpty() && Instant.now().isBefore(limit)) {
      Thread.sleep(100);
    }
    return open.closedAt()
        .map(at -> at.isBefore(moved) ? Duration.ZERO : Duration.between(moved, at))
        .orElse(null);
  }

  void close() throws Exception {
    bed.close();
  }
}

package dev.handoff.testbed;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonSyntaxException;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.Address;
import dev.handoff.testing.Program;
import dev.handoff.testing.aws.Ec2Metadata;
import dev.handoff.testing.requests.AwsRequestRecorder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * Booted nodes in an AWS account, on which a {@link Build} can be installed.
 *
 * <pre>
 *   node-a ───┐           ┌─ instance metadata         a fake
 *   node-b ───┤           ├─ DynamoDB Local ─────────┐ its stream
 *   servers ──┼─ router ──┤                          ├─ the Lambda zip ── the command
 *   clients ──┤    ▲      └─ EC2 and SNS, by moto ───┘
 *   internet ─┘    └─────────── moves ───┘
 * </pre>
 *
 * <p>The beacon, the function, the command, systemd and the servers are real. The network is a
 * {@link Vpc}, {@link AwsApi} adds the cloud's delays, and {@link LambdaService} invokes the
 * function. There is no IAM, and no TLS unless a test asks for it. A test requires root,
 * debootstrap, iproute2, nftables and moto.
 */
public final class TestBed {

  /** Where a node reaches EC2. */
  public static final String EC2 = "http://" + Vpc.ENDPOINTS + ":8001";

  /** The host that stands in for a managed NAT gateway. */
  static final Host NAT_GATEWAY = new Host("nat-gateway", List.of("10.0.7.10"));

  private static final String STORE = "http://" + Vpc.ENDPOINTS + ":8000";
  private static final String REGION = DynamoDbLocalServer.REGION.id();
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  @SuppressWarnings("InlineFormatString") // It is too long to stand inside a call.
  private static final String BEACON =
      """
      cluster: %s
      node: %s
      state-directory: /var/lib/handoff
      transport: {type: dynamodb, table: %s-nodes, region: %s}
      """;

  /**
   * The SDK's own variable leaves beacon.yaml as a user has it. And a real node does not share its
   * processors with other tests.
   */
  private static final String UNIT = "[Service]\nNice=-15\nEnvironment=AWS_ENDPOINT_URL_DYNAMODB=";

  private final Deque<AutoCloseable> parts = new ArrayDeque<>();
  private final List<VirtualMachine> nodes = new ArrayList<>();
  private final Map<Host, Ec2Metadata> metadata = new HashMap<>();
  private final Path folder = Files.createTempDirectory("handoff-bed");
  private final Vpc vpc = own(new Vpc());
  // The acceptance run refuses an installation whose name does not say that it is disposable, and
  // Terraform a name of more than 30 characters.
  private final String installation = "acceptance-" + vpc.router().name().replace("-router", "");
  private final String suite;
  private final AwsAccount account;
  private final AwsApi api;
  private @Nullable LambdaService lambda;
  private @Nullable SharedDisk sharedDisk;

  /** The store's URL for a beacon, and any further variables that it needs for it. */
  private String store = STORE;

  private TestBed(String suite, List<Host> hosts) throws IOException {
    this.suite = suite;
    account = own(new AwsAccount(installation, hosts));
    api = own(new AwsApi(account, vpc, new PowerSwitch()));
  }

  private final class PowerSwitch implements AwsApi.Power {

    @Override
    public void cut(Host host) throws IOException, InterruptedException {
      node(host).cutPower();
    }

    @Override
    public void shutDown(Host host) throws IOException, InterruptedException {
      node(host).shutDown();
    }

    @Override
    public void restore(Host host) throws IOException, InterruptedException {
      node(host).powerOn();
    }
  }

  /**
   * Boots the nodes. They have no beacon yet.
   *
   * @param packages Debian's, separated by blanks
   */
  public static TestBed boot(List<Host> hosts, String packages) throws Exception {
    return boot(hosts, packages, "");
  }

  /** Boots the nodes, after a script has run on their disks. */
  public static TestBed boot(List<Host> hosts, String packages, String script) throws Exception {
    return boot(DebianTree.suite(), hosts, packages, script);
  }

  /** Boots nodes with a release of Debian, such as {@code trixie}. */
  public static TestBed boot(String suite, List<Host> hosts, String packages, String script)
      throws Exception {
    TestBed bed = new TestBed(suite, hosts);
    try {
      bed.offerServices();
      for (Host host : hosts) {
        bed.launch(host, packages, script);
      }
      return bed;
    } catch (Exception | AssertionError e) {
      bed.close();
      throw e;
    }
  }

  private void offerServices() throws IOException, InterruptedException {
    URI store = DynamoDbLocalServer.shared().endpoint();
    own(new Relay(vpc.router(), Vpc.ENDPOINTS, URI.create(STORE).getPort(), _ -> store));
    own(new Relay(vpc.router(), Vpc.ENDPOINTS, URI.create(EC2).getPort(), _ -> api.endpoint()));
    own(new Relay(vpc.router(), Vpc.METADATA, 80, this::metadataFor));
  }

  private URI metadataFor(String source) {
    return Objects.requireNonNull(metadata.get(vpc.holderOf(source).orElseThrow())).endpoint();
  }

  private void launch(Host host, String packages, String script)
      throws IOException, InterruptedException {
    String instance = account.instanceOf(host);
    Ec2Metadata service =
        own(new Ec2Metadata(DynamoDbLocalServer.ACCOUNT, instance, AwsRequestRecorder.TEST));
    service.show(
        "network/interfaces/macs/" + host.mac() + "/local-ipv4s",
        () -> String.join("\n", vpc.privateIpsOf(host)));
    metadata.put(host, service);
    VirtualMachine node = new VirtualMachine(vpc, host, suite, packages);
    parts.push(node::delete);
    nodes.add(node);
    node.prepare(script);
    node.boot();
  }

  /** Closes something together with the bed. */
  public <T extends AutoCloseable> T own(T part) {
    parts.push(part);
    return part;
  }

  /** Installs the command and deploys the function, as {@code terraform apply} would. */
  public void deploy(Build build) throws IOException {
    deploy(build, LambdaService.Start.COLD);
  }

  /** Deploys a build whose function starts in this way. */
  public void deploy(Build build, LambdaService.Start start) throws IOException {
    build.unpack(folder.resolve("handoff"));
    lambda = own(new LambdaService(artifact("*-lambda.zip"), installation, api.endpoint(), start));
    String account = DynamoDbLocalServer.ACCOUNT;
    Map<String, String> deployment =
        Map.of(
            "region", REGION,
            "account", account,
            "tables", installation,
            "function", "arn:aws:lambda:%s:%s:function:handoff:live".formatted(REGION, account),
            "topic", this.account.topic());
    Files.writeString(folder.resolve("deployment.json"), new Gson().toJson(deployment));
  }

  /** Deploys another function. The former one works until the new one is ready. */
  public void replaceFunction(Path zip) throws IOException {
    LambdaService former = lambda();
    lambda = own(new LambdaService(zip, installation, api.endpoint(), LambdaService.Start.COLD));
    parts.remove(former);
    former.close();
  }

  /** Lets the beacons that are enrolled from now on reach the store with TLS. */
  public void encryptStore() throws IOException {
    Program.shell(
            """
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=store \\
              -addext subjectAltName=IP:%s -keyout store.key -out store.crt &&
            %s/bin/keytool -importcert -noprompt -file store.crt -keystore trust.jks -storetype jks -storepass public
            """
                .formatted(Vpc.ENDPOINTS, System.getProperty("java.home")))
        .run(folder)
        .orFail();
    String listen =
        "OPENSSL-LISTEN:443,fork,nodelay,verify=0,cert=store.crt,key=store.key,bind="
            + Vpc.ENDPOINTS;
    Process socat =
        new ProcessBuilder(
                vpc.router()
                    .command(
                        "socat", listen, "TCP:" + URI.create(STORE).getAuthority() + ",nodelay"))
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    parts.push(socat::destroy);
    for (VirtualMachine node : nodes) {
      node.write("/etc/trust.jks", Files.readAllBytes(folder.resolve("trust.jks")));
    }
    store =
        "https://" + Vpc.ENDPOINTS + " JDK_JAVA_OPTIONS=-Djavax.net.ssl.trustStore=/etc/trust.jks";
  }

  /**
   * Installs and starts the deployed build's beacon on each node, as {@code handoff enroll} would.
   *
   * @param settings further lines of {@code beacon.yaml}
   */
  public void enroll(String cluster, String settings) throws IOException, InterruptedException {
    for (VirtualMachine node : nodes) {
      pointToStore(node);
      node.install(artifact("handoff-beacon_*_" + node.sh("dpkg --print-architecture") + ".deb"));
      node.write(
          "/etc/handoff/beacon.yaml",
          BEACON.formatted(cluster, node.name(), installation, REGION) + settings);
      node.sh("systemctl restart handoff-beacon || { journalctl -u handoff-beacon; exit 1; }");
    }
  }

  /**
   * Prepares for an installation by {@code handoff init}, Terraform and {@code handoff enroll}. No
   * resource has the installation's tag any more, and a beacon will find the store.
   */
  public void prepareForTerraform() throws IOException {
    account.removeTags();
    for (VirtualMachine node : nodes) {
      pointToStore(node);
    }
  }

  private void pointToStore(VirtualMachine node) throws IOException {
    node.write("/etc/systemd/system/handoff-beacon.service.d/test-bed.conf", UNIT + store + "\n");
  }

  private Path artifact(String glob) throws IOException {
    return Build.only(folder.resolve("handoff/artifacts"), glob);
  }

  /** Runs {@code handoff apply} for a spec with the placeholders of {@link AwsAccount}. */
  public String apply(String spec) throws IOException {
    Files.writeString(folder.resolve("cluster.yaml"), account.withIds(spec));
    return handoff("apply cluster.yaml --yes").orFail().output();
  }

  /** Runs the installed command. The arguments are separated by blanks. */
  public Program.Result handoff(String arguments) {
    return shell("handoff " + arguments + " --deployment deployment.json");
  }

  /** Runs a line in the {@link #folder}, in a shell that has the command and its credentials. */
  public Program.Result shell(String line) {
    return Program.shell(line)
        .with(
            Map.of(
                "PATH", folder.resolve("handoff/bin") + ":" + System.getenv("PATH"),
                "HOME", folder.toString(),
                "AWS_ACCESS_KEY_ID", AwsRequestRecorder.TEST,
                "AWS_SECRET_ACCESS_KEY", "test",
                "AWS_ENDPOINT_URL", api.endpoint().toString(),
                "AWS_ENDPOINT_URL_LAMBDA", lambda().endpoint().toString(),
                "AWS_ENDPOINT_URL_DYNAMODB", DynamoDbLocalServer.shared().endpoint().toString()))
        .run(folder);
  }

  /** Returns what {@code handoff status --json} prints. */
  public JsonObject status() {
    String output = handoff("status --json").output();
    try {
      return JsonParser.parseString(output).getAsJsonObject();
    } catch (JsonSyntaxException e) {
      throw new AssertionError("'handoff status --json' printed: " + output, e);
    }
  }

  /** Points an address of a spec to a node, as a person would, and waits for EC2's answer. */
  public void assign(Address address, VirtualMachine node) {
    String target = account.interfaceOf(node.host());
    try (Ec2Client ec2 = AwsAccount.configure(Ec2Client.builder(), api.endpoint()).build()) {
      switch (address) {
        case Address.ElasticIp ip ->
            ec2.associateAddress(r ->
                r.allocationId(account.withIds(ip.allocation()))
                    .networkInterfaceId(target)
                    .privateIpAddress(ip.privateIpOn(node.name()))
                    .allowReassociation(true));
        case Address.PrivateIp ip ->
            ec2.assignPrivateIpAddresses(r ->
                r.networkInterfaceId(target)
                    .privateIpAddresses(ip.address())
                    .allowReassignment(true));
        case Address.Route route ->
            ec2.createRoute(r ->
                r.routeTableId(account.withIds(route.tables().getFirst()))
                    .destinationCidrBlock(route.destination())
                    .networkInterfaceId(target));
        case Address.PublicIp _ -> throw new IllegalArgumentException("AWS has no " + address);
      }
    }
  }

  /**
   * Routes the clients through {@code nat-0bbb}, a fake of a managed NAT gateway. It is a Linux
   * host that translates to {@link AwsAccount#SECOND_ELASTIC_IP}.
   */
  public void addNatGateway() {
    account.createNatGateway();
    vpc.plugIn(NAT_GATEWAY)
        .sh(
            """
            sysctl -q net.ipv4.ip_forward=1
            nft 'table ip nat { chain out { type nat hook postrouting priority srcnat; masquerade; }; }'
            """);
    vpc.turnOffSourceCheck(NAT_GATEWAY);
    vpc.associate(AwsAccount.SECOND_ELASTIC_IP, NAT_GATEWAY.primary());
    vpc.route("0.0.0.0/0", NAT_GATEWAY);
  }

  /** Attaches one empty volume to all nodes, at this path of theirs. */
  public void attachSharedDisk(String device) throws IOException, InterruptedException {
    sharedDisk = own(new SharedDisk(folder.resolve("volume"), nodes, device));
  }

  public SharedDisk sharedDisk() {
    return Objects.requireNonNull(sharedDisk, "no shared disk is attached");
  }

  /** Gives a node's interface the tag that the function's policy demands, or takes it away. */
  public void setTagged(VirtualMachine node, boolean isTagged) {
    String target = account.interfaceOf(node.host());
    Tag tag = Tag.builder().key("handoff").value(installation).build();
    try (Ec2Client ec2 = AwsAccount.configure(Ec2Client.builder(), api.endpoint()).build()) {
      if (isTagged) {
        ec2.createTags(r -> r.resources(target).tags(tag));
      } else {
        ec2.deleteTags(r -> r.resources(target).tags(tag));
      }
    }
  }

  /** Points all addresses of a spec to a node, and waits until the packets follow. */
  public void assignAll(String spec, VirtualMachine node) throws Exception {
    switch (SpecReader.read("cluster.yaml", spec)) {
      case SpecResult.Valid valid -> valid.spec().addresses().forEach(each -> assign(each, node));
      case SpecResult.Invalid invalid -> throw new AssertionError(invalid.toString());
    }
    await("the packets", () -> !api.isMoving());
  }

  /** Waits for a condition, and fails with {@link #diagnosis}. */
  public void await(String what, Callable<Boolean> condition) throws Exception {
    try {
      Awaitility.await(what).atMost(PATIENCE).pollInterval(Duration.ofMillis(200)).until(condition);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(e.getMessage() + "\n" + diagnosis(), e);
    }
  }

  /** Returns the status, the history and the end of each node's journal. */
  public String diagnosis() throws IOException, InterruptedException {
    StringBuilder all = new StringBuilder();
    if (lambda != null) {
      all.append(handoff("status").output()).append(handoff("history").output());
    }
    for (VirtualMachine node : nodes) {
      if (node.isOn()) {
        all.append(node.run("journalctl --lines=40 --output=short-precise").output());
      }
    }
    return all.toString();
  }

  public List<VirtualMachine> nodes() {
    return List.copyOf(nodes);
  }

  /** Returns the node that packets for an address of a spec reach now. */
  public VirtualMachine holderOf(Address address) {
    String destination =
        switch (address) {
          case Address.ElasticIp ip -> account.addressOf(account.withIds(ip.allocation()));
          case Address.PrivateIp ip -> ip.address();
          case Address.Route route -> route.destination();
          case Address.PublicIp _ -> throw new IllegalArgumentException("AWS has no " + address);
        };
    return node(vpc.holderOf(destination).orElseThrow());
  }

  public VirtualMachine node(Host host) {
    return nodes.stream().filter(node -> node.host().equals(host)).findFirst().orElseThrow();
  }

  /** Returns the node that is not this one. */
  public VirtualMachine peerOf(VirtualMachine node) {
    return nodes.get(1 - nodes.indexOf(node));
  }

  /** Boots the nodes that are off, also those that EC2 has stopped. */
  public void startAll() throws IOException, InterruptedException {
    for (VirtualMachine node : nodes) {
      if (!node.isOn()) {
        account.ec2.startInstances(r -> r.instanceIds(account.instanceOf(node.host())));
        node.boot();
      }
    }
  }

  /** Returns a view of a cluster in the store. */
  public StoredCluster stored(String cluster) {
    return own(new StoredCluster(installation, cluster));
  }

  /** Returns the name of the installation, after which its tables and its topic are named. */
  public String installation() {
    return installation;
  }

  public String suite() {
    return suite;
  }

  public Vpc vpc() {
    return vpc;
  }

  public AwsAccount account() {
    return account;
  }

  public AwsApi api() {
    return api;
  }

  public LambdaService lambda() {
    return Objects.requireNonNull(lambda, "nothing is deployed");
  }

  /** Returns a folder that is deleted with the bed. The command runs there. */
  public Path folder() {
    return folder;
  }

  /** Removes everything, the newest part first. */
  public void close() throws Exception {
    while (!parts.isEmpty()) {
      parts.pop().close();
    }
    Program.of("rm", "-rf", folder.toString()).run();
  }
}

package dev.handoff.installation.terraform;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.sns.SubscribedQueue;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.MotoServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Address;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;

/**
 * Goes a new user's whole way, with the commands that {@code handoff init} prints and those of the
 * guides: from machines with HAProxy to a protected address, through typos and two failures, to the
 * removal.
 *
 * <p>Terraform, ssh, the AWS CLI, the machines, the beacon's package and the Lambda zip are real.
 * AWS is moto, DynamoDB Local and {@link MissingServices}.
 */
@SuppressWarnings("NullAway.Init") // set before the test
@Requires({
  Tool.TERRAFORM,
  Tool.MOTO,
  Tool.AWS_CLI,
  Tool.ROOT,
  Tool.DEBOOTSTRAP,
  Tool.IPROUTE2,
  Tool.NFTABLES,
  Tool.SSH,
  Tool.CURL,
  Tool.ANSIBLE
})
@Isolated("has real timeouts")
class FirstUseIT {

  private static final String GUIDE = "get-started/init.md";
  private static final String STEPS = "Run these commands in that directory:\n\n";

  @TempDir Path folder;

  private final URI moto = MotoServer.shared().endpoint();
  private final Ec2Client ec2 =
      CallLimits.once(Duration.ofMinutes(1))
          .configure(Ec2Client.builder(), Region.EU_CENTRAL_1, moto, DynamoDbLocalServer.TEST)
          .build();
  private final Map<String, Instance> instances = new TreeMap<>();
  private Terraform own;
  private Machines machines;
  private Workstation shell;
  private MissingServices services;
  private String allocation;
  private String name;

  @BeforeEach
  void servesWithTwoMachines() throws Exception {
    try (var in = Objects.requireNonNull(FirstUseIT.class.getResourceAsStream("own.tf"))) {
      Files.writeString(
          Files.createDirectory(folder.resolve("own")).resolve("main.tf"),
          new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
    own = Terraform.onAws(moto, folder.resolve("own"));
    own.apply();
    for (String node : List.of("lb1", "lb2", "lb3")) {
      instances.put(node, describe(node));
    }
    allocation =
        ec2.describeAddresses(r -> r.filters(filter("network-interface-id", interfaceOf("lb2"))))
            .addresses()
            .getFirst()
            .allocationId();
    machines = new Machines(folder, moto);
    machines.launch("lb1", instance("lb1").instanceId());
    machines.launch("lb2", instance("lb2").instanceId());
    shell = new Workstation(folder, moto, machines.ssh(Tool.SSH.path()));
  }

  @AfterEach
  void cutsThePower() throws Exception {
    if (machines != null) {
      machines.close();
    }
    for (AutoCloseable part : new AutoCloseable[] {services, shell, own, ec2}) {
      if (part != null) {
        part.close();
      }
    }
    // The next run needs the same names.
    Program.of(Tool.CURL, "--noproxy", "*", "--request", "POST", moto + "/moto-api/reset")
        .output(folder);
  }

  @Test
  void thePrintedCommandsAndTheGuidesWork() throws Exception {
    String printed = install();
    mistype();
    failAService();
    ownTerraformNeedsThePrintedLines(printed);
    failANode();
    beforeTheRemoval();
    removeEverything();
  }

  /** What {@link DayTwoIT} adds. */
  void beforeTheRemoval() throws Exception {}

  private String install() throws Exception {
    String process = haproxy("lb2");
    String printed = typeAsShown(Workstation.block(GUIDE, "## In a script", "sh").getFirst());
    List<String> commands =
        printed
            .substring(printed.indexOf(STEPS) + STEPS.length())
            .stripIndent()
            .lines()
            .map(String::strip)
            .toList();
    assertEquals(Workstation.block(GUIDE, "## Run the commands", "sh"), commands);
    assertTrue(1 + commands.size() <= 5, printed);
    startTheFunction();

    for (String command : commands) {
      typeAsShown(command);
    }

    awaitReady("lb2");
    assertEquals(process, haproxy("lb2"), "the service was restarted");
    assertTrue(describe("lb1").iamInstanceProfile().arn().endsWith(name + "-node"));
    assertTrue(shell.type("aws iam list-attached-role-policies --role-name proxy").contains(name));
    assertEquals(1, endpoints());
    return printed;
  }

  private String typeAsShown(String command) throws IOException {
    String output = shell.type(command);
    ShownOutput.check(GUIDE, command, output);
    return output;
  }

  private void startTheFunction() throws IOException {
    Matcher variable =
        Pattern.compile("name = \"(.*)\"")
            .matcher(Files.readString(shell.directory.resolve("terraform.tfvars")));
    assertTrue(variable.find());
    name = variable.group(1);
    services =
        new MissingServices(
            moto, name, id -> machines.get(nodeWith(i -> i.instanceId().equals(id))));
    shell.useServicesAt(services.endpoint());
    // The provider of the tests does not know java25. moto runs no function anyway.
    Files.writeString(
        shell.directory.resolve("override.tf"),
        "module \"handoff\" {\n  runtime = \"java21\"\n}\n");
  }

  private void mistype() throws Exception {
    String standby = haproxy("lb1");
    List<String> before = List.of(haproxy("lb2"), address().associationId());
    Typos typos = new Typos(shell, machines);
    try (SteadyClient client = machines.client("lb2");
        SubscribedQueue people = subscribe()) {
      typos.wrongSocketInTheSpec(people);
      awaitReady("lb2");
      typos.wrongKeyInTheBeaconsSettings();
      assertEquals(standby, haproxy("lb1"));
      // A beacon that leaves its cluster stops its node's services.
      typos.beaconRemovedFromTheStandby();
      awaitReady("lb2");
      client.assertAllAnswersAre("lb2");
    }
    assertEquals(before, List.of(haproxy("lb2"), address().associationId()));
  }

  private SubscribedQueue subscribe() {
    return new SubscribedQueue(moto, "arn:aws:sns:eu-central-1:123456789012:" + name + "-alerts");
  }

  private void failAService() throws Exception {
    try (SubscribedQueue people = subscribe()) {
      machines
          .get("lb2")
          .sh("mv /etc/haproxy/haproxy.cfg /root; systemctl kill --signal=KILL haproxy");

      awaitServed("lb1");
      await("an alert")
          .until(() -> people.take().stream().anyMatch(mail -> mail.subject().contains("lb1")));
    }
    machines.get("lb2").sh("mv /root/haproxy.cfg /etc/haproxy");
    shell.type("handoff cleanup web");
    awaitReady("lb1");
  }

  private void ownTerraformNeedsThePrintedLines(String printed) throws IOException {
    assertNotEquals(Set.of(), own.changes());
    Path file = folder.resolve("own/main.tf");
    String text = Files.readString(file);
    for (var block :
        Pattern.compile("(?m)^  (# .*\n)(  \\w.*\n)").matcher(printed).results().toList()) {
      text = text.replace(block.group(1), block.group(1) + block.group(2));
    }
    Files.writeString(file, text);

    assertEquals(Set.of(), own.changes());
  }

  private void failANode() throws Exception {
    machines.get("lb1").cutPower();

    awaitServed("lb2");
    assertEquals(Set.of(), own.changes());
    String plan = shell.type("terraform plan -no-color");
    assertTrue(plan.contains("Plan: 0 to add") && plan.contains(" 0 to destroy"), plan);
    machines.get("lb1").boot();
    awaitReady("lb2");
  }

  final void enrollAgain() throws Exception {
    String beacon = "systemctl show --value --property=MainPID handoff-beacon";
    String process = machines.get("lb2").sh(beacon);
    assertEquals("lb2: first beat stored\n", shell.type("handoff enroll lb2"));
    Program.Result refused = shell.attempt("handoff enroll --remove lb2 lb1");
    assertTrue(refused.output().contains("lb2: failed: it still serves"), refused::output);
    assertEquals(process, machines.get("lb2").sh(beacon));

    shell.type("aws s3 mb s3://packages");
    String output = shell.type("handoff enroll --ssm packages lb1");

    assertTrue(output.contains("installing") && output.endsWith("first beat stored\n"), output);
    awaitReady("lb2");
  }

  final void addAnAddress() throws IOException {
    String table =
        ec2.createRouteTable(r -> r.vpcId(instance("lb1").vpcId())).routeTable().routeTableId();
    String route =
        Workstation.block("guides/add-address.md", "## A route or a private IP", "yaml").stream()
            .filter(line -> line.contains("type: route"))
            .findFirst()
            .orElseThrow()
            .replace("rtb-0aaa", table);

    follow(
        "guides/add-address.md",
        "## Add it",
        spec -> spec.replace(" runs: everywhere\n", " runs: everywhere\n" + route + "\n"));

    await("the route")
        .until(() ->
            ec2
                .describeRouteTables(r -> r.routeTableIds(table))
                .routeTables()
                .getFirst()
                .routes()
                .stream()
                .anyMatch(each -> interfaceOf("lb2").equals(each.networkInterfaceId())));
  }

  final void replaceANode() throws Exception {
    machines.launch("lb3", instance("lb3").instanceId());
    String entry =
        "  lb3: {instance: %s, interface: %s}\n"
            .formatted(instance("lb3").instanceId(), interfaceOf("lb3"));

    follow(
        "guides/replace-node.md",
        "## Add the new node",
        spec -> spec.replace("\nnodes:\n", "\nnodes:\n" + entry));
    follow(
        "guides/replace-node.md",
        "## Remove the old node",
        spec -> spec.replaceFirst("  lb2:\n.*\n.*\n", ""));

    assertNotEquals("lb2", holder());
    awaitReady(holder());
  }

  private void removeEverything() throws Exception {
    String holder = holder();
    String process = haproxy(holder);

    follow("guides/uninstall.md", "## 1. Stop managing the cluster", UnaryOperator.identity());
    follow("guides/uninstall.md", "### On AWS", UnaryOperator.identity());

    assertEquals(holder, machines.ask(holder()));
    assertEquals(process, haproxy(holder), "the service was restarted");
    assertEquals("", shell.type("terraform state list"));
    for (String node : machines.names()) {
      assertEquals(
          "", machines.get(node).sh("ls -d /etc/handoff /var/lib/handoff 2>/dev/null || :"));
      assertEquals(node.equals("lb2"), describe(node).iamInstanceProfile() != null, node);
    }
    assertFalse(
        ec2.describeTags(r -> r.filters(filter("value", name))).tags().stream()
            .anyMatch(tag -> tag.resourceId().matches("(eni|eipalloc|rtb)-.*")));
    assertEquals(1, endpoints(), "another installation may use the endpoint");
  }

  /** Types the commands of a guide. Where it opens an editor, the spec is changed. */
  private void follow(String page, String heading, UnaryOperator<String> edit) throws IOException {
    for (String line : Workstation.steps(page, heading)) {
      if (line.startsWith("editor cluster.yaml")) {
        Path spec = shell.directory.resolve("cluster.yaml");
        Files.writeString(spec, edit.apply(Files.readString(spec)));
      } else {
        shell.type(line);
      }
    }
  }

  private void awaitServed(String node) {
    await().untilAsserted(() -> assertEquals(node, machines.ask(holder()), services::functionLog));
  }

  /** Waits until a node serves and {@code handoff status} finds nothing wrong. */
  private void awaitReady(String node) {
    awaitServed(node);
    await()
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> {
          String status = shell.attempt("handoff status").output();
          assertTrue(status.startsWith("Cluster web: OK"), status);
        });
  }

  /** Returns the node to which EC2 would send the clients. */
  private String holder() {
    String eni = address().networkInterfaceId();
    return nodeWith(each -> each.networkInterfaces().getFirst().networkInterfaceId().equals(eni));
  }

  private Address address() {
    return ec2.describeAddresses(r -> r.allocationIds(allocation)).addresses().getFirst();
  }

  private String nodeWith(Predicate<Instance> wanted) {
    return instances.keySet().stream()
        .filter(node -> wanted.test(instance(node)))
        .findFirst()
        .orElseThrow();
  }

  private String haproxy(String node) throws IOException, InterruptedException {
    return machines.get(node).sh("systemctl show --value --property=MainPID haproxy");
  }

  private long endpoints() {
    return ec2
        .describeVpcEndpoints(r -> r.filters(filter("vpc-id", instance("lb1").vpcId())))
        .vpcEndpoints()
        .stream()
        .filter(endpoint -> endpoint.stateAsString().equals("available"))
        .filter(endpoint -> !endpoint.routeTableIds().isEmpty())
        .count();
  }

  private Instance instance(String node) {
    return Objects.requireNonNull(instances.get(node));
  }

  private String interfaceOf(String node) {
    return instance(node).networkInterfaces().getFirst().networkInterfaceId();
  }

  private Instance describe(String node) {
    return ec2.describeInstances(r -> r.filters(filter("tag:Name", node)))
        .reservations()
        .getFirst()
        .instances()
        .getFirst();
  }

  private static Filter filter(String name, String value) {
    return Filter.builder().name(name).values(value).build();
  }
}

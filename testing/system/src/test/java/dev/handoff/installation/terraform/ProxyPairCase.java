package dev.handoff.installation.terraform;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.sns.SubscribedQueue;
import dev.handoff.manual.Excerpt;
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
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Address;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;

/**
 * Two booted machines with HAProxy and an Elastic IP, and the shell of their operator. ssh, the AWS
 * CLI, the machines, the beacon's package and the Lambda zip are real. AWS is moto, DynamoDB Local
 * and {@link MissingServices}.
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
abstract class ProxyPairCase {

  @TempDir Path folder;

  final URI moto = MotoServer.shared().endpoint();
  final Ec2Client ec2 =
      CallLimits.singleAttempt(Duration.ofMinutes(1))
          .configure(Ec2Client.builder(), Region.EU_CENTRAL_1, moto, DynamoDbLocalServer.TEST)
          .build();
  private final Map<String, Instance> instances = new TreeMap<>();
  Terraform own;
  Machines machines;
  Workstation shell;
  MissingServices services;
  private String allocation;
  String name;

  @BeforeEach
  void servesWithTwoMachines() throws Exception {
    try (var in = Objects.requireNonNull(ProxyPairCase.class.getResourceAsStream("own.tf"))) {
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
    machines = new Machines(folder, moto, morePackages());
    machines.launch("lb1", instance("lb1").instanceId());
    machines.launch("lb2", instance("lb2").instanceId());
    shell = new Workstation(folder, moto, machines.ssh(Tool.SSH.path()));
  }

  /** Returns the packages that the machines have besides HAProxy, separated by blanks. */
  String morePackages() {
    return "";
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

  /** Types the commands of a guide. Where it opens an editor, the spec is changed. */
  void configure(Excerpt steps, UnaryOperator<String> edit) throws IOException {
    for (String line : steps.lines()) {
      if (line.startsWith("editor cluster.yaml")) {
        Path spec = shell.directory.resolve("cluster.yaml");
        Files.writeString(spec, edit.apply(Files.readString(spec)));
      } else {
        shell.type(line);
      }
    }
  }

  void awaitServed(String node) {
    await().untilAsserted(() -> assertEquals(node, machines.ask(holder()), services::functionLog));
  }

  /** Waits until a node serves and {@code handoff status} finds nothing wrong. */
  void awaitReady(String node) {
    awaitServed(node);
    await()
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(() -> {
          String status = shell.attempt("handoff status").output();
          assertTrue(status.startsWith("Cluster web: OK"), status);
        });
  }

  /** Returns the node to which EC2 would send the clients. */
  String holder() {
    String eni = address().networkInterfaceId();
    return nodeWith(each -> each.networkInterfaces().getFirst().networkInterfaceId().equals(eni));
  }

  Address address() {
    return ec2.describeAddresses(r -> r.allocationIds(allocation)).addresses().getFirst();
  }

  String nodeWith(Predicate<Instance> wanted) {
    return instances.keySet().stream()
        .filter(node -> wanted.test(instance(node)))
        .findFirst()
        .orElseThrow();
  }

  String haproxy(String node) throws IOException, InterruptedException {
    return machines.get(node).sh("systemctl show --value --property=MainPID haproxy");
  }

  long endpoints() {
    return ec2
        .describeVpcEndpoints(r -> r.filters(filter("vpc-id", instance("lb1").vpcId())))
        .vpcEndpoints()
        .stream()
        .filter(endpoint -> endpoint.stateAsString().equals("available"))
        .filter(endpoint -> !endpoint.routeTableIds().isEmpty())
        .count();
  }

  Instance instance(String node) {
    return Objects.requireNonNull(instances.get(node));
  }

  String interfaceOf(String node) {
    return instance(node).networkInterfaces().getFirst().networkInterfaceId();
  }

  Instance describe(String node) {
    return ec2.describeInstances(r -> r.filters(filter("tag:Name", node)))
        .reservations()
        .getFirst()
        .instances()
        .getFirst();
  }

  static Filter filter(String name, String value) {
    return Filter.builder().name(name).values(value).build();
  }

  SubscribedQueue subscribe() {
    return new SubscribedQueue(moto, "arn:aws:sns:eu-central-1:123456789012:" + name + "-alerts");
  }

  void failAService() throws Exception {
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

  /** Returns the commands that {@code handoff init} has printed for the user to run. */
  static List<String> commandsIn(String printed) {
    String steps = "Run these commands in that directory:\n\n";
    return printed
        .substring(printed.indexOf(steps) + steps.length())
        .stripIndent()
        .lines()
        .map(String::strip)
        .toList();
  }

  /** Starts the function of the installation whose name a file of {@code handoff init} has. */
  void startTheFunction(String file) throws IOException {
    Matcher variable =
        Pattern.compile("name = ['\"](.*)['\"]")
            .matcher(Files.readString(shell.directory.resolve(file)));
    assertTrue(variable.find());
    name = variable.group(1);
    services =
        new MissingServices(
            moto, name, id -> machines.get(nodeWith(i -> i.instanceId().equals(id))));
    shell.useServicesAt(services.endpoint());
  }

  /** Checks that the machines and their addresses have nothing of Handoff any more. */
  void assertNothingIsLeft() throws Exception {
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
}

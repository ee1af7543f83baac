package dev.handoff.installation.terraform;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.client.CallLimits;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.manual.Excerpt;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.MotoServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.ResponseLaunchTemplateData;

/**
 * Goes the way of a user with an Auto Scaling group, with the commands that {@code handoff init}
 * prints and those of the guide: from stock machines with HAProxy to a protected address, through
 * the replacement of both members, to the removal. A client asks the address all the time.
 *
 * <p>Terraform, ssh, the AWS CLI, the machines with their cloud-init, the beacon's package and the
 * Lambda zip are real. AWS is moto, DynamoDB Local, {@link MissingServices} and {@link
 * WaitingGroup}. The schedule runs every five seconds while a hook waits, to save time.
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
  Tool.CURL
})
@Isolated("has real timeouts")
class FirstUseOfAPoolIT {

  private static final String STEPS = "Run these commands in that directory:\n\n";
  private static final String OWN_USER_DATA =
      "#cloud-config\n# Gr\u00fc\u00dfe\nruncmd: [touch /root/own]\n";
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  @TempDir Path folder;

  private final URI moto = MotoServer.shared().endpoint();
  private final CallLimits limits = CallLimits.singleAttempt(PATIENCE);
  private final Ec2Client ec2 =
      limits
          .configure(Ec2Client.builder(), Region.EU_CENTRAL_1, moto, DynamoDbLocalServer.TEST)
          .build();
  private final AutoScalingClient scaling =
      limits
          .configure(
              AutoScalingClient.builder(), Region.EU_CENTRAL_1, moto, DynamoDbLocalServer.TEST)
          .build();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final List<String> lost = new CopyOnWriteArrayList<>();
  private final Set<String> answers = ConcurrentHashMap.newKeySet();
  private Machines machines;
  private WaitingGroup group;
  private Workstation shell;
  private MissingServices services;
  private ScheduledFuture<?> client;
  private String allocation;

  @BeforeEach
  void servesWithAGroupOfTwo() throws Exception {
    machines = new Machines(folder, moto);
    group = new WaitingGroup(moto, ec2, scaling, machines);
    shell = new Workstation(folder, moto, machines.ssh(Tool.SSH.path()));
    createTheGroup();
    group.launch("lb1");
    group.launch("lb2");
    allocation = ec2.allocateAddress(r -> r.domain("vpc")).allocationId();
    ec2.associateAddress(
        r -> r.allocationId(allocation).networkInterfaceId(group.interfaceOf("lb2")));
    for (String machine : List.of("lb1", "lb2")) {
      await(machine + " boots")
          .atMost(PATIENCE)
          .pollInterval(Duration.ofSeconds(1))
          .until(() ->
              machines.ask(machine).equals(machine)
                  && machines
                          .get(machine)
                          .run("test -e /root/own && systemctl is-active ssh")
                          .code()
                      == 0);
    }
    client = clock.scheduleWithFixedDelay(this::request, 0, 500, TimeUnit.MILLISECONDS);
  }

  private void createTheGroup() {
    String vpc = ec2.createVpc(r -> r.cidrBlock("10.251.0.0/16")).vpc().vpcId();
    String subnet =
        ec2.createSubnet(r -> r.vpcId(vpc).cidrBlock("10.251.0.0/24")).subnet().subnetId();
    String web =
        ec2.createSecurityGroup(r -> r.vpcId(vpc).groupName("web").description("web")).groupId();
    shell.type(
        """
        aws iam create-role --role-name proxy --assume-role-policy-document '{"Version": "2012-10-17", "Statement": []}' &&
        aws iam create-instance-profile --instance-profile-name proxy &&
        aws iam add-role-to-instance-profile --instance-profile-name proxy --role-name proxy\
        """);
    ec2.createLaunchTemplate(r ->
        r.launchTemplateName("proxy")
            .launchTemplateData(data ->
                data.imageId("ami-12c6146b")
                    .instanceType("t3.micro")
                    .securityGroupIds(web)
                    .iamInstanceProfile(profile -> profile.name("proxy"))
                    .userData(Base64.getEncoder().encodeToString(OWN_USER_DATA.getBytes(UTF_8)))));
    scaling.createAutoScalingGroup(r ->
        r.autoScalingGroupName(WaitingGroup.NAME)
            .launchTemplate(template -> template.launchTemplateName("proxy").version("1"))
            .minSize(0)
            .maxSize(4)
            .vpcZoneIdentifier(subnet));
  }

  @AfterEach
  void cutsThePower() throws Exception {
    clock.close();
    if (machines != null) {
      machines.close();
    }
    for (AutoCloseable part : new AutoCloseable[] {services, shell, group, scaling, ec2}) {
      if (part != null) {
        part.close();
      }
    }
    // The next run needs the same names.
    Program.of(Tool.CURL, "--noproxy", "*", "--request", "POST", moto + "/moto-api/reset")
        .output(folder);
  }

  @Test
  void aClientLosesNoRequestFromTheInstallationToTheRemoval() throws Exception {
    ResponseLaunchTemplateData own = group.template();

    install();
    replaceBothMembers();
    removeEverything();

    assertEquals(own, group.template());
    assertTrue(!client.isDone(), () -> "the client has ended: " + client.exceptionNow());
    assertEquals(List.of(), lost);
    assertTrue(answers.containsAll(Set.of("lb2", holder())), answers::toString);
  }

  private void install() throws Exception {
    String process = haproxy("lb2");
    String printed = shell.type(Excerpt.POOL_INIT.lines().getFirst());
    List<String> commands =
        printed
            .substring(printed.indexOf(STEPS) + STEPS.length())
            .lines()
            .map(String::strip)
            .toList();
    assertEquals(Excerpt.POOL_NEXT_COMMANDS.lines(), commands);
    startTheFunction();

    commands.subList(0, commands.size() - 1).forEach(shell::type);
    assertAnUnfitMemberStops(commands.getLast());
    shell.type(commands.getLast());

    awaitReady();
    assertEquals("lb2", holder());
    assertEquals(process, haproxy("lb2"), "the service was restarted");
    assertEquals(List.of("handoff-launch", "handoff-terminate"), group.hooks());
  }

  /** Lets one member report a glibc that is too old, and expects the pool to stay as it is. */
  private void assertAnUnfitMemberStops(String command) throws Exception {
    ResponseLaunchTemplateData before = group.template();
    machines.get("lb1").sh("echo 'echo glibc 2.12' | install /dev/stdin /usr/local/bin/getconf");

    Program.Result refused = shell.attempt(command);

    machines.get("lb1").sh("rm /usr/local/bin/getconf");
    assertEquals(1, refused.code(), refused.output());
    assertTrue(refused.output().contains("this machine has glibc 2.12"), refused.output());
    assertEquals(before, group.template());
    assertEquals(List.of(), group.hooks());
  }

  private void startTheFunction() throws IOException {
    Matcher name =
        Pattern.compile("name = \"(.*)\"")
            .matcher(Files.readString(shell.directory.resolve("terraform.tfvars")));
    assertTrue(name.find());
    services =
        new MissingServices(
            group.endpoint(),
            name.group(1),
            id -> {
              throw new AssertionError("nothing uses Systems Manager for " + id);
            });
    shell.useServicesAt(services.endpoint());
  }

  private void replaceBothMembers() throws Exception {
    shell.type(
        "AWS_ENDPOINT_URL_AUTO_SCALING=%s %s"
            .formatted(group.endpoint(), String.join("\n", Excerpt.POOL_REFRESH.lines())));

    group.replace("lb1", "lb3", services::schedule);
    group.replace("lb2", "lb4", services::schedule);

    awaitReady();
    machines.get("lb3").sh("test /root/own -ot /etc/handoff/beacon.yaml");
  }

  private void removeEverything() throws Exception {
    String holder = holder();
    String process = haproxy(holder);
    List<String> commands = Excerpt.POOL_REMOVAL.lines();

    shell.type(commands.getFirst());
    assertEquals(List.of(), group.hooks(), "a hook would abandon new instances");
    commands.stream().skip(1).forEach(shell::type);

    assertEquals(process, haproxy(holder), "the service was restarted");
    assertEquals("", shell.type("terraform state list"));
    assertEquals("", machines.get(holder).sh("ls -d /etc/handoff 2>/dev/null || :"));
  }

  /** Waits until {@code handoff status} finds nothing wrong. */
  private void awaitReady() {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofSeconds(5))
        .untilAsserted(() -> {
          services.schedule();
          String status = shell.attempt("handoff status").output();
          assertTrue(status.startsWith("Cluster web: OK") && !status.contains("joining"), status);
        });
  }

  private void request() {
    String holder = holder();
    String answer = machines.askPatiently(holder);
    answers.add(answer);
    if (!answer.equals(holder)) {
      lost.add(Instant.now() + " at " + holder);
    }
  }

  /** Returns the machine to which EC2 would send the clients. */
  private String holder() {
    return group.machineAt(
        ec2.describeAddresses(r -> r.allocationIds(allocation))
            .addresses()
            .getFirst()
            .networkInterfaceId());
  }

  private String haproxy(String machine) throws IOException, InterruptedException {
    return machines.get(machine).sh("systemctl show --value --property=MainPID haproxy");
  }
}

package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.ec2.ExistingInstances;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.commands.account.Ec2Inventory;
import dev.handoff.commands.enroll.EnrollCommand;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.model.Filter;

/** What {@code enroll} does with instances and pools, on moto. ssh is a fake. */
@Requires({Tool.MOTO, Tool.AWS_CLI})
final class EnrollOnAwsTest {

  private static final Region REGION = Region.EU_WEST_3;
  private static final String CHECK = "check the download";

  @TempDir private Path folder = Path.of("");
  private final ExistingInstances account = new ExistingInstances(REGION);
  private final StringWriter output = new StringWriter();
  private final Map<String, String> environment =
      Map.of(
          "PATH",
          Tool.AWS_CLI.path().getParent() + ":" + System.getenv("PATH"),
          "AWS_ENDPOINT_URL",
          account.endpoint.toString(),
          "AWS_ACCESS_KEY_ID",
          "test",
          "AWS_SECRET_ACCESS_KEY",
          "test",
          "AWS_DEFAULT_REGION",
          REGION.id(),
          "NO_PROXY",
          "127.0.0.1");

  @AfterEach
  void disconnects() {
    account.close();
  }

  @Test
  void changesNoMemberUntilThePackageCanBeDownloaded() throws IOException {
    List<String> before = prepare("damaged");

    assertEquals(ExitCode.FAILED, enroll(ssh("echo 'has another SHA-256' >&2; exit 1")));

    assertTrue(output.toString().contains("has another SHA-256"), output::toString);
    assertEquals(before, members("damaged"));

    assertEquals(ExitCode.DONE, enroll(ssh(":")), output::toString);
    assertNotEquals(before, members("damaged"));
  }

  @Test
  void changesNoMemberIfTheBucketForSystemsManagerIsMissing() throws IOException {
    List<String> before = prepare("misspelt");

    assertEquals(ExitCode.FAILED, enroll("--ssm=no-such-bucket"));

    assertTrue(output.toString().contains("the bucket no-such-bucket"), output::toString);
    assertEquals(before, members("misspelt"));
  }

  @Test
  void removalSkipsATerminatedNode() throws IOException {
    prepare("unused");
    String gone = account.launch("gone").instance();
    String alive = account.launch("alive").instance();
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        cluster: web
        nodes: {gone: {instance: %s, interface: eni-1}, alive: {instance: %s, interface: eni-2}}
        groups: {web: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1}}}}
        """
            .formatted(gone, alive));
    account.ec2.terminateInstances(r -> r.instanceIds(gone));
    Path ssh = Files.writeString(folder.resolve("ssh"), "cat >/dev/null; [ $4 != gone ]");

    assertEquals(ExitCode.DONE, enroll("--remove", "--ssh=sh " + ssh), output::toString);

    assertTrue(output.toString().contains("gone: skipped"), output::toString);
    assertTrue(output.toString().contains("alive: beacon removed"), output::toString);
  }

  @Test
  void removalSkipsADeletedPool() throws IOException {
    prepare("given-up");
    account.deletePool("given-up");

    assertEquals(ExitCode.DONE, enroll("--remove", ssh(":")), output::toString);

    assertTrue(output.toString().contains("given-up: skipped"), output::toString);
  }

  /** Creates a pool whose members have no role, and the files for it. Returns the members. */
  private List<String> prepare(String pool) throws IOException {
    account.pool(pool);
    ProcessBuilder profile =
        new ProcessBuilder(
            Tool.AWS_CLI.path().toString(),
            "iam",
            "create-instance-profile",
            "--instance-profile-name=" + pool);
    profile.environment().putAll(environment);
    assertEquals(0, profile.redirectOutput(Redirect.DISCARD).start().onExit().join().exitValue());
    Files.writeString(folder.resolve("handoff-beacon-1.0.noarch.rpm"), "abc");
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        cluster: web
        pools: {main: {auto-scaling-group: %s}}
        groups: {web: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1}}}}
        """
            .formatted(pool));
    Files.writeString(
        folder.resolve("deployment.json"),
        """
        {"region": "%1$s", "account": "123456789012", "tables": "prod",
         "function": "arn:aws:lambda:%1$s:123456789012:function:shop:live",
         "version": "1.0", "attachment": "%2$s", "beacons": {"auto": "# Node.", "alive": "# Node."},
         "launch": {"installation": "shop", "userData": "", "packageCheck": "%3$s", "profiles": []}}
        """
            .formatted(REGION.id(), pool, CHECK));
    return members(pool);
  }

  /** Returns the option for an ssh that answers the download check with this script. */
  private String ssh(String answer) throws IOException {
    String script = "if grep -q '%s'; then %s; fi".formatted(CHECK, answer);
    return "--ssh=sh " + Files.writeString(folder.resolve("ssh"), script);
  }

  private List<String> members(String pool) {
    Filter group = Filter.builder().name("tag:aws:autoscaling:groupName").values(pool).build();
    return account.ec2.describeInstances(r -> r.filters(group)).reservations().stream()
        .flatMap(reservation -> reservation.instances().stream())
        .map(each -> each.iamInstanceProfile() + " " + each.tags() + each.networkInterfaces())
        .toList();
  }

  private int enroll(String... options) throws IOException {
    EnrollCommand command =
        new EnrollCommand(
            (_, _, _) -> new Ec2Inventory(REGION, _ -> account.endpoint, DynamoDbLocalServer.TEST),
            new SimulatedAccount(folder.resolve("account")),
            environment);
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(List.of("--directory=" + folder, "--packages=" + folder));
    return new CommandLine(command)
        .setOut(new PrintWriter(output))
        .setErr(new PrintWriter(output))
        .execute(arguments.toArray(String[]::new));
  }
}

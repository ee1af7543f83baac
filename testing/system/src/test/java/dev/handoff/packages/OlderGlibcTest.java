package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import dev.handoff.commands.SimulatedAccount;
import dev.handoff.commands.account.Ec2Inventory;
import dev.handoff.commands.enroll.EnrollCommand;
import dev.handoff.packages.format.DebPackage;
import dev.handoff.packages.format.PackageBuild;
import dev.handoff.packages.format.PackageContents;
import dev.handoff.packages.format.RuntimeRequirements;
import dev.handoff.testbed.Built;
import dev.handoff.testbed.DebianTree;
import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.regions.Region;

/**
 * Offers real Debian machines a beacon whose runtime needs a newer glibc than they have, by {@code
 * handoff enroll} and by the user data of a pool. Their apt reaches no repository, but Debian 13
 * has Java 25 in its cache. ssh, systemctl and the download from S3 are fakes.
 */
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.TERRAFORM})
@SuppressWarnings("NullAway.Init") // set by each test
final class OlderGlibcTest {

  static final String TWO_JAVAS = "openjdk-21-jre-headless openjdk-25-jdk-headless";

  private static final Path INFRA = Path.of("../../infra").toAbsolutePath();
  private static final String PORTABLE = "handoff-beacon_1.0_all.deb";

  private static final String PREPARE =
      """
      echo 'Acquire { http::Proxy "http://127.0.0.1:1"; Retries 0; };' >/etc/apt/apt.conf.d/offline
      dpkg --purge openjdk-25-jdk-headless openjdk-25-jre-headless
      """;

  private static final String DOWNLOAD =
      """
      templatefile("%s/terraform/aws-node/download.sh.tftpl", {
        functions = "fetch_package() { cp $1 $3; }", region = "r", suffix = "s", kinds = ["x86_64.deb", "any.deb"],
        packages = {"x86_64.deb" = {url = "/srv/*_amd64.deb", sha256 = 0}, "any.deb" = {url = "/srv/*_all.deb", sha256 = 0}}})
      """
          .formatted(INFRA);

  @TempDir private Path folder;
  private DebianTree tree;
  private LiveBeacon beacon;

  @AfterEach
  void stopBeacon() throws Exception {
    if (beacon != null) {
      beacon.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"enroll", "user data"})
  void aNodeWhoseDistributionHasNoJavaIsNotChanged(String way) throws Exception {
    prepare(DebianTree.with("bookworm", "dash", "glibc-tree"), 38);

    assertRefused(way, "needs glibc 2.38, but this (node|machine) has glibc 2.36");
  }

  @ParameterizedTest
  @ValueSource(strings = {"enroll", "user data"})
  void aNodeThatListsJavaButCannotDownloadItIsNotChanged(String way) throws Exception {
    prepare(DebianTree.with("trixie", TWO_JAVAS, "glibc-tree"), 99);
    sh("apt-get clean");

    assertRefused(way, "Failed to fetch");
  }

  @ParameterizedTest
  @ValueSource(strings = {"enroll", "user data"})
  void aNodeThatCanGetJavaRunsTheBeaconWithItAndKeepsItsDefaultJava(String way) throws Exception {
    prepare(DebianTree.with("trixie", TWO_JAVAS, "glibc-tree"), 99);
    sh("dpkg --install " + tree.copyPackage(Built.only("deb")));
    beacon = new LiveBeacon(tree);
    beacon.start();
    LiveBeacon.Before before = beacon.beforeUpgrade();

    Result result = install(way, Files.readString(tree.file(LiveBeacon.CONFIG))).orFail();

    beacon.await(
        "a heartbeat of the new beacon", beat -> beat.sequence() > before.sequence() + 1000);
    assertTrue(
        sh("readlink /proc/" + beacon.pid() + "/exe").contains("/java-25-"), result.output());
    assertTrue(sh("readlink -f /usr/bin/java").contains("/java-21-"));
  }

  @Test
  void aMemberWithExactlyTheNeededGlibcTakesThePackagedJava() throws Exception {
    prepare(DebianTree.with("bookworm", "dash", "glibc-tree"), 36);

    assertEquals(
        "amd64\n",
        sh(TerraformConsole.evaluate(DOWNLOAD, folder) + "dpkg-deb --field $file Architecture"));
  }

  /** The package with a runtime is empty, because no test may install it. */
  private void prepare(DebianTree machine, int neededGlibc) throws Exception {
    tree = machine;
    sh(PREPARE);
    tree.installFakeSystemctl();
    DebPackage.write(
        new PackageBuild("1.0", Instant.EPOCH, new RuntimeRequirements(neededGlibc, List.of())),
        INFRA.resolve("release/src/main/beacon"),
        new PackageContents(),
        tree.file("/srv"));
    Files.copy(Built.portable("deb"), tree.file("/srv/" + PORTABLE));
  }

  private void assertRefused(String way, String reason) throws Exception {
    String state = "dpkg --list; ls /etc /var/cache /tmp";
    String before = sh(state);

    Result result = install(way, "cluster: web\n");

    assertEquals(1, result.code(), result.output());
    assertTrue(Pattern.compile(reason).matcher(result.output()).find(), result.output());
    assertTrue(result.output().contains("HANDOFF_JDK=pinned " + readmeBuild()), result.output());
    assertEquals(before, sh(state));
  }

  private static String readmeBuild() {
    return Program.shell("grep '^./mvnw package' ../README.md | cut -d '#' -f 1")
        .output(INFRA)
        .strip();
  }

  private Result install(String way, String configuration) throws Exception {
    if (way.equals("enroll")) {
      return enroll(configuration);
    }
    String userData =
        "templatefile(\"%s/terraform/aws-node/user-data.sh.tftpl\", {setup = \"\", beacon = %s, download = %s})"
            .formatted(INFRA, new Gson().toJson(configuration), DOWNLOAD);
    return tree.run("sh", "-ec", TerraformConsole.evaluate(userData, folder));
  }

  private Result enroll(String configuration) throws IOException {
    Files.writeString(
        folder.resolve("cluster.yaml"),
        """
        cluster: web
        nodes: {a: {instance: i-1, interface: eni-1}, b: {instance: i-2, interface: eni-2}}
        groups: {web: {resources: {ip: {type: elastic-ip, allocation: eipalloc-1}}}}
        """);
    Files.writeString(
        folder.resolve("deployment.json"),
        new Gson()
            .toJson(
                Map.of(
                    "region",
                    "eu-west-1",
                    "account",
                    "123456789012",
                    "tables",
                    "shop",
                    "function",
                    "arn:aws:lambda:eu-west-1:123456789012:function:shop:live",
                    "version",
                    "1.0",
                    "beacons",
                    Map.of("a", configuration))));
    Path ssh =
        Files.writeString(
            folder.resolve("ssh"),
            "mount -t proc proc '%1$s/proc' && chroot '%1$s' env -i PATH=/usr/bin sh -c \"$5\""
                .formatted(tree.root()));
    URI nowhere = URI.create("http://127.0.0.1:1");
    var command =
        new EnrollCommand(
            (_, _, _) ->
                new Ec2Inventory(
                    Region.EU_WEST_1, _ -> nowhere, AnonymousCredentialsProvider.create()),
            new SimulatedAccount(folder.resolve("account")),
            Map.of());
    StringWriter output = new StringWriter();
    int code =
        new CommandLine(command)
            .setOut(new PrintWriter(output))
            .setErr(new PrintWriter(output))
            .execute(
                "a",
                "--directory=" + folder,
                "--packages=" + tree.file("/srv"),
                "--ssh=unshare --mount sh " + ssh);
    return new Result(code, output.toString());
  }

  private String sh(String script) throws Exception {
    return tree.run("sh", "-euc", script).orFail().output();
  }
}

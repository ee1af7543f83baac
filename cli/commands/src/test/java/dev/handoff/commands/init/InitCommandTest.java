package dev.handoff.commands.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.handoff.commands.stack.SamConfig;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.StatusRange;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Service;
import dev.handoff.ui.InvalidInputException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests without an account. {@code testing/system} tests the account readers and the Terraform. */
final class InitCommandTest {

  private static final String AWS = "--cloud aws --node a --node b --service haproxy ";

  @TempDir private Path folder = Path.of("");
  private final StringWriter out = new StringWriter();
  private Optional<BufferedReader> terminal = Optional.empty();

  @ParameterizedTest
  @CsvSource({
    "aws, elastic-ip, eipalloc-FILL-IN-address",
    "aws, elastic-ip --ip eipalloc-1, eipalloc-1",
    "aws, private-ip --ip 10.0.0.5/24, 10.0.0.5",
    "aws, route --ip 2001:db8::1, 2001:db8::1/128",
    "aws, route --ip pl-1 --route-table rtb-1, pl-1",
    "oci, public-ip --private-ip 10.0.0.5/24, ocid1.publicip.FILL-IN-address",
    "oci, private-ip --ip 10.0.0.5/24, 10.0.0.5",
    "oci, route --ip 0.0.0.0/0, 0.0.0.0/0"
  })
  void writesAValidSpecForEachKind(String cloud, String address, String expected) throws Exception {
    assertEquals(
        0,
        init(
            "--node 01,no --service wg-quick@wg0.service --cloud "
                + cloud
                + " --address "
                + address));

    assertEquals(List.of(expected), spec().addresses().map(Address::displayName).toList());
    assertEquals(List.of("01", "no"), spec().nodes().stream().map(NodeSpec::name).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "--cluster web, --address is missing",
    "--address public-ip, expected: elastic-ip",
    "--address private-ip --ip 10.0.0.5, add the prefix length",
    "--address route --ip 10.0.0.5/24, did you mean",
    "--address elastic-ip --ip 203.0.113.1, cannot look up names",
    "--address elastic-ip --route-table rtb-1, applies only to",
    "--address elastic-ip --email ops, an e-mail address",
    "--address elastic-ip --port 65536, a port from 1",
    "--address nat-gateway, no --service",
    "--address private-ip --route 10.9.0.0/16, --route applies only to",
    "--address elastic-ip --elected-by sentinel, needs a --service of Redis",
    "--address elastic-ip --service mysql --elected-by sentinel, expected: one of",
    "--address elastic-ip --service mysql --service redis, several databases",
    "--address elastic-ip --tunnel-check a:1, needs a --service such as",
    "--address elastic-ip --service ipsec --tunnel-check a:1 --tunnel-check b, expected: HOST:PORT",
    "--address elastic-ip --tunnel-client 10.0.9.10, --tunnel-client needs a --service",
    "--address elastic-ip --service ipsec --tunnel-check 10.8.0.1:22 --tunnel-client 10.0.9.0/24, an IPv4 address",
    "--node a, given twice",
    "--node $(reboot), is not valid",
    "--image x, only to --cloud oci",
    "--sam --state-bucket state, remove --state-bucket",
    "--sam --address elastic-ip --email a@b.c --email d@e.f, takes one --email",
    "--from-pacemaker cib.xml, remove --address"
  })
  void invalidOptionsWriteNothing(String options, String message) throws IOException {
    String error =
        String.valueOf(
            assertThrows(InvalidInputException.class, () -> init(AWS + options)).getMessage());

    assertTrue(error.contains(message), error);
    assertEquals(List.of(), files());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"cluster.yaml", "main.tf", "terraform.tfvars", "vpc.tf", "terraform.tfstate"})
  void refusesADirectoryThatIsInUse(String name) throws IOException {
    Path mine = Files.writeString(folder.resolve(name), "mine");

    assertThrows(InvalidInputException.class, () -> init(AWS + "--address elastic-ip"));

    assertEquals(List.of(mine), files());
    assertEquals("mine", Files.readString(mine));
  }

  @ParameterizedTest
  @CsvSource({
    ", .terraform/;*.tfstate*;",
    "*.log, *.log;.terraform/;*.tfstate*;",
    ".terraform/;, .terraform/;*.tfstate*;"
  })
  void gitignoreGetsTheLinesThatItLacks(@Nullable String before, String after) throws Exception {
    Path file = folder.resolve(".gitignore");
    if (before != null) {
      Files.writeString(file, before.replace(';', '\n'));
    }

    init(AWS + "--address elastic-ip");

    assertEquals(after.replace(';', '\n'), Files.readString(file));
  }

  @Test
  void aGitignoreThatIsALinkIsLeftToTheUser() throws Exception {
    Path shared = Files.createFile(folder.resolve("shared"));
    Files.createSymbolicLink(folder.resolve(".gitignore"), shared);

    init(AWS + "--address elastic-ip");

    assertEquals("", Files.readString(shared));
    assertTrue(printed().contains("Git ignores .terraform/ and *.tfstate*"), this::printed);
  }

  @Test
  void samGetsTheTemplateAndNoTerraform() throws Exception {
    init("--sam --node a,b --service haproxy --address elastic-ip --region eu-west-1");

    assertEquals("eu-west-1", SamConfig.read(folder, Map.of()).region());
    assertTrue(Files.exists(folder.resolve("vendor/template.yaml")));
    assertFalse(out.toString().toLowerCase(Locale.ROOT).contains("terraform"), out::toString);
    assertFalse(
        Files.exists(folder.resolve("main.tf"))
            || Files.exists(folder.resolve("vendor/terraform")));
  }

  @Test
  void aFileThatAppearsDuringTheQuestionsIsKept() throws IOException {
    Path mine = Files.writeString(folder.resolve("b"), "mine");

    assertThrows(
        InvalidInputException.class,
        () -> new ProjectFiles(folder).write(Map.of("a", "", "b", "")));

    assertEquals(List.of(mine), files());
    assertEquals("mine", Files.readString(mine));
  }

  @Test
  void aNatGatewayGetsBothAddresses() throws Exception {
    init("--node a,b --address nat-gateway --cloud aws");

    assertEquals(
        List.of("eipalloc-FILL-IN-address", "0.0.0.0/0"),
        spec().addresses().map(Address::displayName).toList());
  }

  @Test
  void aNatGatewayAllowsItsHookAndSaysHowToSetTheNodesUp() throws Exception {
    init("--cloud aws --node a,b --address nat-gateway");

    String variables = Files.readString(folder.resolve("terraform.tfvars"));
    assertTrue(
        variables.contains("  [\"/usr/lib/handoff-beacon/nat/flows\", \"check\"],\n"), variables);
    assertTrue(out.toString().contains("/10 PRIVATE-IP-OF-a PRIVATE-IP-OF-b\n"), out::toString);
  }

  @Test
  void endOfInputWritesNothing() throws IOException {
    terminal = Optional.of(new BufferedReader(new StringReader("web\n")));

    assertThrows(InvalidInputException.class, () -> init("--cloud aws"));

    assertEquals(List.of(), files());
  }

  @Test
  void anImportKeepsThePlaceholdersThatStayUnknown() throws Exception {
    init("--cloud aws --cluster other --node lb1=i-1 --from-pacemaker ../../docs/samples/crm.txt");

    assertEquals("other", spec().cluster());
    assertEquals(
        NodeSpec.declared("lb1", "i-1", "eni-FILL-IN-lb1", Map.of()), spec().nodes().getFirst());
    assertTrue(out.toString().contains("Stop the old cluster manager"), out::toString);
  }

  @Test
  void anImportDoesNotAskForANameThatWasGiven(@TempDir Path elsewhere) throws Exception {
    Path unnamed =
        Files.writeString(
            elsewhere.resolve("crm.txt"),
            Files.readString(Path.of("../../docs/samples/crm.txt"))
                .replace("cluster-name=shop", ""));

    init("--cloud aws --cluster other --from-pacemaker " + unnamed);

    assertEquals("other", spec().cluster());
    assertFalse(out.toString().contains("the name of the cluster"), out::toString);
  }

  @Test
  void anImportOfStorageLeavesTheProtectionToItsUser(@TempDir Path elsewhere) throws Exception {
    String sample = Files.readString(Path.of("../../docs/samples/crm.txt"));
    Path crm = Files.writeString(elsewhere.resolve("crm.txt"), sample + "primitive d Filesystem\n");

    assertEquals(1, init("--cloud aws --from-pacemaker " + crm));

    assertTrue(out.toString().contains("choose a protection"), out::toString);
    var written =
        (SpecResult.Valid)
            SpecReader.read("spec", Files.readString(folder.resolve("cluster.yaml")));
    assertEquals(1, written.openChoices().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        AWS + "--address elastic-ip",
        "--cloud aws --from-pacemaker ../../docs/samples/crm.txt"
      })
  void eachSpecNamesTheCopiedSchemaForEditors(String options) throws Exception {
    init(options);
    init("--add-cluster api --node c,d --address elastic-ip --service nginx");

    String prefix = "# yaml-language-server: $schema=";
    for (Path directory : List.of(folder, folder.resolve("clusters/api"))) {
      String line =
          Files.readAllLines(directory.resolve("cluster.yaml")).stream()
              .filter(it -> it.startsWith(prefix))
              .findFirst()
              .orElseThrow();
      String schema = Files.readString(directory.resolve(line.substring(prefix.length())));
      assertTrue(schema.contains("\"self-fencing\""), line);
    }
  }

  @Test
  void severalServicesAreSaidToMoveTogether() throws Exception {
    init(AWS + "--address elastic-ip --service scheduler");

    assertTrue(out.toString().contains("haproxy and scheduler are in one group"), out::toString);
  }

  @Test
  void anImportNamesTheCommandsThatItAllows(@TempDir Path elsewhere) throws Exception {
    String sample = Files.readString(Path.of("../../docs/samples/crm.txt"));
    Path crm = Files.writeString(elsewhere.resolve("crm.txt"), sample + "primitive app lsb:app\n");

    init("--cloud aws --from-pacemaker " + crm);

    assertTrue(
        out.toString().contains("as root:\n    /etc/init.d/app start\n    /etc/init.d/app stop\n"),
        out::toString);
  }

  @Test
  void theGuideShowsTheCommandsThatArePrinted() throws Exception {
    init("--cloud aws --node lb1,lb2 --service haproxy --address elastic-ip");
    String[] parts =
        out.toString()
            .substring(out.toString().indexOf("If your own Terraform"))
            .split("\nRun these commands in that directory:\n\n", -1);

    String guide = Files.readString(Path.of("../../docs/handbook/init.md"));
    assertTrue(guide.contains("```text\n" + parts[0] + "```"), parts[0]);
    assertTrue(guide.contains("```sh\n" + parts[1].indent(-2) + "```"), parts[1]);
  }

  @Test
  void theFilesNameNoPathOutsideTheDirectory() throws Exception {
    init(AWS + "--address elastic-ip");

    String text =
        Files.readString(folder.resolve("main.tf"))
            + Files.readString(folder.resolve("terraform.tfvars"));
    assertFalse(text.contains("\"/") || text.contains("../"), text);
    assertTrue(Files.exists(folder.resolve("vendor/terraform/aws-node/user-data.sh.tftpl")));
    assertTrue(Files.exists(folder.resolve("vendor/enroll.sh")));
  }

  /** An upgrade never renews main.tf, so a fix to logic in that file would reach no user. */
  @ParameterizedTest
  @CsvSource({"aws, ''", "oci, data \"oci_identity_region_subscriptions\""})
  void mainTfLooksUpOnlyWhatItsProvidersNeed(String cloud, String expected) throws Exception {
    init("--cloud " + cloud + " --node a,b --service none --address private-ip --ip 10.0.0.5/24");

    List<String> logic = findAll("(?m)^(locals|(?:resource|data) \\S+)", readFile("main.tf"));

    assertEquals(expected, String.join(", ", logic));
  }

  @ParameterizedTest
  @CsvSource({"aws, On AWS", "oci, On Oracle Cloud"})
  void everyDocumentedSettingCanBeSetOutsideVendor(String cloud, String heading) throws Exception {
    init("--cloud " + cloud + " --node a,b --service none --address private-ip --ip 10.0.0.5/24");
    String manual = Files.readString(Path.of("../../docs/reference/settings.md"));
    String table = findAll("(?s)## " + heading + "(.*?)##", manual).getFirst();
    List<String> settings =
        findAll("`(\\w+)`", String.join("", findAll("(?m)^\\|(.*?)\\|", table)));

    String main = readFile("main.tf");
    String module = findAll("module \"handoff\" \\{\\s+source += \"(.*)\"", main).getFirst();
    List<String> variables =
        findAll("(?m)^variable \"(\\w+)\"", main + readFile(module + "/variables.tf"));

    assertTrue(settings.contains("memory"), table);
    assertEquals(List.of(), settings.stream().filter(name -> !variables.contains(name)).toList());
  }

  @Test
  void twoInstallationsOfOneClusterNameGetDifferentNames() throws Exception {
    Path parent = folder;
    List<String> variables = new ArrayList<>();
    for (String team : List.of("one", "two")) {
      folder = parent.resolve(team).resolve("shop");
      init(AWS + "--address elastic-ip");
      variables.add(Files.readString(folder.resolve("terraform.tfvars")));
    }

    assertEquals("shop", spec().cluster());
    assertNotEquals(variables.getFirst(), variables.getLast());
  }

  @ParameterizedTest
  @CsvSource({
    "haproxy, elastic-ip, EVERYWHERE",
    "haproxy, private-ip --ip 10.0.0.5/24, EVERYWHERE",
    "postgresql --elected-by none, elastic-ip, ACTIVE"
  })
  void aProxyRunsEverywhereAndADatabaseDoesNot(String unit, String address, Service.Runs runs)
      throws Exception {
    init("--cloud aws --node a,b --service " + unit + " --address " + address);

    assertEquals(runs, spec().groups().getFirst().services().getLast().runs());
  }

  @Test
  void saysWhatHappensWithoutASharedState() throws Exception {
    init(AWS + "--address elastic-ip");

    assertTrue(out.toString().contains("Terraform's state stays on this machine"), out::toString);
    assertFalse(Files.exists(folder.resolve("backend.tf")));
  }

  @Test
  void aFurtherClusterGetsItsOwnFolderAndTheCommandsOfItsGuide() throws Exception {
    init(AWS + "--address elastic-ip --cluster web --region eu-west-1");
    out.getBuffer().setLength(0);

    init("--add-cluster api --node c,d --address elastic-ip --service nginx");

    assertEquals("web", spec().cluster());
    folder = folder.resolve("clusters/api");
    assertEquals("api", spec().cluster());
    String commands = out.toString().split("in that directory:\n\n", -1)[1].indent(-2);
    String guide = Files.readString(Path.of("../../docs/guides/second-cluster.md"));
    assertTrue(guide.contains("```sh\n" + commands + "```"), commands);
  }

  @ParameterizedTest
  @CsvSource({
    "--add-cluster WEB, already has a cluster",
    "--add-cluster ../x, is not valid",
    "--add-cluster api --region us-east-1, from the installation"
  })
  void aFurtherClusterThatCannotWorkWritesNothing(String options, String message) throws Exception {
    init(AWS + "--address elastic-ip --cluster web");

    Exception error = assertThrows(InvalidInputException.class, () -> init(options));

    assertTrue(String.valueOf(error.getMessage()).contains(message), error::getMessage);
    assertFalse(Files.exists(folder.resolve("clusters")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--node e=i-1,f --address elastic-ip|the instance i-1 belongs to the cluster 'web'",
        "--node e,f=i-4 --address elastic-ip|the instance i-4 belongs to the cluster 'api'",
        "--node e=i-1,f=i-2 --address elastic-ip|same nodes is a second group",
        "--node e,f --address elastic-ip --ip eipalloc-1|the Elastic IP eipalloc-1 belongs to",
        "--node e,f --address route --ip 10.9.9.9 --route-table rtb-3,rtb-2|10.9.9.9/32 in rtb-2"
      })
  void aFurtherClusterMayTakeNothingFromTheOthers(String options, String message) throws Exception {
    createTwoClusters();

    assertFurtherClusterIsRefused(options, message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.9.9.9 --route-table rtb-3", "10.9.9.8 --route-table rtb-1"})
  void aFurtherClusterMayShareEitherTheDestinationOrTheTableOfARoute(String route)
      throws Exception {
    createTwoClusters();

    assertEquals(
        0, init("--add-cluster shop --node a,b --service none --address route --ip " + route));
  }

  @Test
  void equalPlaceholdersAreNoConflict() throws Exception {
    init(AWS + "--address elastic-ip");

    assertEquals(0, init("--add-cluster shop --node a,b --service none --address elastic-ip"));
  }

  @Test
  void theSamePrivateIpIsRefusedIfTheSubnetsAreUnknown() throws Exception {
    init(AWS + "--address private-ip --ip 10.0.0.5/24");

    assertFurtherClusterIsRefused(
        "--node c,d --address private-ip --ip 10.0.0.5/25", "the private IP 10.0.0.5 belongs to");
  }

  @Test
  void aFurtherClusterNeedsTheOtherSpecsToBeValid() throws Exception {
    createTwoClusters();
    Files.writeString(folder.resolve("clusters/api/cluster.yaml"), "cluster: [");

    assertFurtherClusterIsRefused(
        "--node e,f --address elastic-ip", "clusters/api/cluster.yaml:1:");
  }

  private void createTwoClusters() throws Exception {
    init(
        "--cloud aws --cluster web --node a=i-1,b=i-2 --service none"
            + " --address elastic-ip --ip eipalloc-1");
    init(
        "--add-cluster api --node c=i-3,d=i-4 --service none"
            + " --address route --ip 10.9.9.9 --route-table rtb-1,rtb-2");
  }

  private void assertFurtherClusterIsRefused(String options, String message) {
    Exception error =
        assertThrows(
            InvalidInputException.class,
            () -> init("--add-cluster shop --service none " + options));

    assertTrue(String.valueOf(error.getMessage()).contains(message), error::getMessage);
    assertFalse(Files.exists(folder.resolve("clusters/shop")));
  }

  @ParameterizedTest
  @CsvSource({
    "--email ops@example.org, --email",
    "'--node c,d --node e --sam', '--node, --sam'",
    "--add-cluster api, --add-cluster"
  })
  void anUpgradeRefusesAnOptionThatItWouldIgnore(String options, String named) throws Exception {
    init(AWS + "--address elastic-ip");

    Exception error = assertThrows(InvalidInputException.class, () -> init("--upgrade " + options));

    assertTrue(
        String.valueOf(error.getMessage()).contains("remove " + named + "."), error::getMessage);
  }

  @Test
  void anUpgradeLeavesAVendorFolderOfAnotherTool() throws IOException {
    Path mine = Files.createDirectories(folder.resolve("vendor/mine"));

    assertThrows(InvalidInputException.class, () -> init("--upgrade"));

    assertTrue(Files.exists(mine));
  }

  static Stream<Arguments> checksOfServers() {
    List<StatusRange> refused = List.of(new StatusRange(400, 400));
    return Stream.of(
        arguments("haproxy.service", new Check.Haproxy(null)),
        arguments("haproxy --port 443", new Check.Haproxy(null)),
        arguments(
            "nginx --port 443",
            new Check.Http("http://127.0.0.1:443/%00", refused, null, null, null)),
        arguments("nginx --port none", new Check.Own()),
        arguments("unbound", new Check.Dns("127.0.0.1", 53, "localhost", "A", null)),
        arguments("postfix@-", new Check.Tcp("127.0.0.1", 25, "^220")),
        arguments(
            "mariadb --elected-by none --port 3307", new Check.Tcp("127.0.0.1", 3307, "^...\\x00")),
        arguments("envoy --port 443", Check.Tcp.connectOnly("127.0.0.1", 443)),
        arguments("app --port 53/udp", new Check.Own()),
        arguments("app", new Check.Own()));
  }

  @ParameterizedTest
  @MethodSource("checksOfServers")
  void aServerGetsItsCheckOrACommentOnWhatIsMissed(String service, Check check) throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --service " + service);

    Service written = spec().groups().getFirst().services().getLast();
    assertEquals(List.of(check), written.monitors().stream().map(Monitor::check).toList());
    assertEquals(
        check instanceof Check.Own || (check instanceof Check.Tcp tcp && tcp.expect() == null),
        Files.readString(folder.resolve("cluster.yaml")).contains("misses a hang"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"patroni", "etcd,patroni.service", "redis-server,redis-sentinel"})
  void aDatabaseThatElectsItsPrimaryIsFollowedAndNeverStopped(String units) throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --service " + units);

    GroupSpec group = spec().groups().getFirst();
    assertTrue(spec().followedBy(group.name()).isPresent());
    assertEquals(List.of(), group.services());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis-server",
        "redis6",
        "redis_6379",
        "valkey",
        "postgresql@17-main.service",
        "mariadb",
        "mysqld"
      })
  void aDatabaseNeedsAnAnswerOnWhoElectsItsPrimary(String unit) throws IOException {
    Exception error =
        assertThrows(
            InvalidInputException.class,
            () -> init("--cloud aws --node a,b --address elastic-ip --service " + unit));

    assertTrue(
        String.valueOf(error.getMessage()).matches("(?s)--elected-by is missing.*/PATH.*none.*"),
        error::getMessage);
    assertEquals(List.of(), files());
  }

  @Test
  void redisGetsTheAllowListOfItsRecipe() throws Exception {
    terminal = Optional.of(new BufferedReader(new StringReader("\nsentinel\n")));

    init(
        "--sam --cluster writer --email none --node a,b --address private-ip --ip 10.0.1.50/24 --service redis-server");

    assertFalse(spec().groups().getFirst().hasExclusiveProgram());
    assertTrue(
        Files.readString(folder.resolve("beacon_settings.yaml"))
            .endsWith("  commands:\n    - [\"/usr/lib/handoff-beacon/redis-is-primary\"]\n"));
  }

  @ParameterizedTest
  @CsvSource({
    "redis-server@cache, /etc/redis/redis-cache.conf",
    "redis_6380, /etc/redis/6380.conf"
  })
  void aFurtherRedisInstanceIsCheckedByItsOwnFile(String unit, String file) throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --elected-by sentinel --service " + unit);

    assertTrue(Files.readString(folder.resolve("cluster.yaml")).contains("--config, " + file));
  }

  @ParameterizedTest
  @CsvSource({
    "mariadb, /opt/is-primary, /opt/is-primary",
    "valkey-server, hand, /usr/lib/handoff-beacon/redis-is-primary"
  })
  void theProgramThatAGroupFollowsIsAllowed(String unit, String who, String program)
      throws Exception {
    init(
        "--cloud aws --node a,b --address elastic-ip --service %s --elected-by %s"
            .formatted(unit, who));

    assertEquals(List.of(), spec().groups().getFirst().services());
    assertTrue(
        Files.readString(folder.resolve("terraform.tfvars"))
            .contains("commands = [\n  [\"" + program + "\""));
  }

  @Test
  void aVpnGatewayMovesItsRouteWithItsAddress() throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --route 192.168.50.0/24 --service ipsec");

    assertEquals(
        List.of("eipalloc-FILL-IN-address", "192.168.50.0/24"),
        spec().addresses().map(Address::displayName).toList());
  }

  @Test
  void aTunnelOnOracleCloudSendsFromItsPublicIpAndAsksForItsRoutes() throws Exception {
    terminal = Optional.of(new BufferedReader(new StringReader("10.8.0.0/24, 10.9.0.1\n\n")));

    init(
        "--cloud oci --cluster vpn --email none --image r/h:1 --node a,b --address public-ip --private-ip 10.0.0.5/24 --service wg-quick@wg0");

    List<Address> addresses = spec().addresses().toList();
    assertTrue(assertInstanceOf(Address.PublicIp.class, addresses.getFirst()).source());
    assertEquals(
        List.of("10.8.0.0/24", "10.9.0.1/32"),
        addresses.stream().skip(1).map(Address::displayName).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "aws, openvpn-server@vpn, true, true",
    "aws, wg-quick@wg0, true, true",
    "oci, strongswan, true, false",
    "aws, haproxy, false, false"
  })
  void onlyATunnelSendsFromItsPrivateIp(String cloud, String unit, boolean source, boolean noted)
      throws Exception {
    init(
        "--node a,b --address private-ip --ip 10.0.0.5/24 --cloud " + cloud + " --service " + unit);

    Address address = spec().addresses().findFirst().orElseThrow();
    assertEquals(source, assertInstanceOf(Address.PrivateIp.class, address).source());
    assertEquals(noted, printed().contains("bind an Elastic IP"), out::toString);
  }

  @ParameterizedTest
  @CsvSource({"a:1, 2", "'a:1,[2001:db8::1]:2 --tunnel-check c:3', 3"})
  void theHostsBehindATunnelShareOneMonitorWithTimeForEach(String hosts, int seconds)
      throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --service ipsec --tunnel-check " + hosts);

    List<Monitor> monitors = spec().groups().getFirst().services().getLast().monitors();
    assertEquals(
        List.of(Duration.ofSeconds(seconds)), monitors.stream().map(Monitor::timeout).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "'a:1,10.8.0.1:22 --tunnel-client 10.0.9.10', /usr/lib/handoff-beacon/forwards 10.0.9.10 10.8.0.1:22",
    "10.8.0.1:22 --route 10.8.0.0/24, /usr/lib/handoff-beacon/forwards",
    "10.8.0.1:22, ''",
    "a:1 --tunnel-client 10.0.9.10, ''"
  })
  void forwardingIsCheckedAsFarAsThePathIsKnown(String options, String command) throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --service ipsec --tunnel-check " + options);

    List<String> words = Draft.commandsToAllow(spec()).stream().flatMap(List::stream).toList();
    assertEquals(command, String.join(" ", words));
  }

  @ParameterizedTest
  @CsvSource({"strongswan, true", "strongswan-swanctl.service, true", "strongswan-starter, false"})
  void swanctlIsAllowedAsACheckWhereTheUnitUsesIt(String unit, boolean allowed) throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --service " + unit);

    String variables = Files.readString(folder.resolve("terraform.tfvars"));
    assertEquals(allowed, variables.contains("[\"/usr/sbin/swanctl\", \"--stats\"]"), variables);
  }

  @ParameterizedTest
  @ValueSource(strings = {"apache2", "httpd.service"})
  void apachesCheckWaitsInItsQueue(String unit) throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --service " + unit);

    Service apache = spec().groups().getFirst().services().getLast();
    assertEquals(Duration.ofSeconds(30), apache.monitors().getFirst().timeout());
    assertNull(apache.monitors().getFirst().retry());
    assertEquals(Duration.ofSeconds(10), apache.stopTimeout());
  }

  @ParameterizedTest
  @CsvSource({
    "elastic-ip --service haproxy, true",
    "elastic-ip --service wg-quick@wg0, true",
    "nat-gateway, true",
    "elastic-ip --service tomcat, false"
  })
  void proxiesAndGatewaysGetAShortStartTimeout(String address, boolean stated) throws Exception {
    init("--cloud aws --node a,b --address " + address);

    String text = Files.readString(folder.resolve("cluster.yaml"));
    assertEquals(stated, text.contains("start-timeout: 20s"), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mariadb", "postgresql@15-main", "redis-server.service"})
  void aManagedDatabaseGetsTimeToRecoverAndToSave(String unit) throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --elected-by none --service " + unit);

    Service database = spec().groups().getFirst().services().getLast();
    assertEquals(Duration.ofMinutes(5), database.startTimeout());
    assertEquals(Duration.ofSeconds(90), database.stopTimeout());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          elastic-ip --service postgresql@15-main --elected-by none         | fence: stop
          elastic-ip --service haproxy --service mariadb --elected-by none  | fence: stop
          elastic-ip --service srv-data.mount --service app                 | fence: stop
          elastic-ip --service wg-quick@wg0                                 | self-fencing: {do: ignore}
          nat-gateway                                                       | self-fencing: {do: ignore}
          elastic-ip --service scheduler --service haproxy                  | self-fencing: {do: stop}
          elastic-ip --service wg-quick@wg0 --service scheduler             | self-fencing: {do: stop}
          elastic-ip --service patroni --service scheduler                  | self-fencing: {do: stop}
          elastic-ip --service s1,s2,s3,s4,s5,s6                            | fence: stop
          elastic-ip --service haproxy                                      |
          elastic-ip --service patroni                                      |
          """)
  void choosesTheProtectionByTheProgramAndSaysSo(String options, @Nullable String line)
      throws Exception {
    init("--cloud aws --node a,b --address " + options);

    List<String> written =
        Files.readAllLines(folder.resolve("cluster.yaml")).stream()
            .filter(each -> each.matches("(fence|self-fencing):.*"))
            .toList();
    assertEquals(line == null ? List.of() : List.of(line), written);
    assertEquals(line != null, out.toString().contains("cluster.yaml has '"), out::toString);
  }

  @ParameterizedTest
  @CsvSource({"srv-data.mount, false", "mariadb --elected-by none, false", "app, true"})
  void aSecondCopyIsNotSuggestedForData(String service, boolean isSuggested) throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --service " + service);

    assertEquals(
        isSuggested, Files.readString(folder.resolve("cluster.yaml")).contains("runs: everywhere"));
  }

  @Test
  void theCommentOnADatabasesStopNamesTheKeyOfTheHeartbeatTimeout() throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --elected-by none --service mariadb");

    assertTrue(Files.readString(folder.resolve("cluster.yaml")).contains("heartbeat.timeout"));
  }

  /**
   * With postgresql-common 248, the unit is active after 60 s of a recovery; see
   * internals/findings/postgresql-started-while-recovering.sh.
   */
  @Test
  void aManagedPostgresqlComesWithAdviceOnItsRecovery() throws Exception {
    init(
        "--cloud aws --node a,b --address elastic-ip --elected-by none --service postgresql@15-main");

    assertTrue(Files.readString(folder.resolve("cluster.yaml")).contains("pg_ctl_options"));
  }

  @ParameterizedTest
  @CsvSource({
    "postgresql, /usr/bin/pg_isready, 5432",
    "postgresql@15-main --port 5433, /usr/bin/pg_isready, 5433",
    "postgresql-17.service, /usr/pgsql-17/bin/pg_isready, 5432"
  })
  void aManagedPostgresqlIsMonitoredByAnAllowedPgIsready(
      String service, String program, String port) throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --elected-by none --service " + service);

    List<String> command = List.of(program, "-h", "127.0.0.1", "-p", port);
    Service database = spec().groups().getFirst().services().getLast();
    assertEquals(new Monitor.Check.Command(command), database.monitors().getFirst().check());
    String variables = Files.readString(folder.resolve("terraform.tfvars"));
    assertTrue(
        variables.contains(TerraformFiles.renderAllowedCommands(List.of(command))), variables);
  }

  @Test
  void apacheRunsOnlyOnTheOwnerAndIsRestartedThereFirst() throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --service apache2");

    GroupSpec group = spec().groups().getFirst();
    assertEquals(Service.Runs.ACTIVE, group.services().getLast().runs());
    assertEquals(3, group.options("apache2").meta().migrationThreshold().value());
  }

  @ParameterizedTest
  @CsvSource({
    "container-shop --port 80, runs a container, true",
    "traefik --port 443, runs a container, true",
    "nginx, runs a container, false",
    "postgresql --elected-by none, runs a container, false",
    "openvpn-server@vpn, keepalive, true",
    "openvpn@office.service, keepalive, true",
    "openvpn-client@office, keepalive, false",
    "ipsec --tunnel-check 10.8.0.1:22, No monitor sends a test packet, true",
    "ipsec --tunnel-client 10.0.9.10, No monitor sends a test packet, true",
    "ipsec --tunnel-check 10.8.0.1:22 --tunnel-client 10.0.9.10, No monitor sends, false",
    "freeradius --port 1812/udp, A UDP server, true",
    "wg-quick@wg0 --port 51820/udp, A UDP server, false"
  })
  void aPitfallIsPrintedOnlyForTheServicesThatHaveIt(String service, String note, boolean expected)
      throws Exception {
    init("--cloud aws --node a,b --address private-ip --ip 10.0.0.5/24 --service " + service);

    assertEquals(expected, printed().contains(note), out::toString);
  }

  /** Patroni 3.0.2 was seen to answer 200 with the state "stopping" until its lease ended. */
  @Test
  void aPatroniThatShutsItsDatabaseDownIsNoPrimary() throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --service patroni");

    String group = spec().groups().getFirst().name();
    var check = (Monitor.Check.Http) spec().followedBy(group).orElseThrow().check();
    Pattern body = Pattern.compile(String.valueOf(check.body()));
    assertTrue(body.matcher("{\"state\": \"running\", \"role\": \"master\"}").find());
    assertFalse(body.matcher("{\"state\": \"stopping\", \"role\": \"master\"}").find());
  }

  @Test
  void aPortThatWasAssumedIsPointedOut() throws Exception {
    init("--cloud aws --node a,b --address elastic-ip --service apache2");

    assertTrue(out.toString().contains("apache2 is checked on port 80"), out::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "haproxy, aws --address private-ip --ip 10.0.0.5/24, transparent, true",
    "haproxy, oci --address public-ip --private-ip 10.0.0.5/24, transparent, true",
    "nginx, aws --address private-ip --ip 10.0.0.5/24, all addresses, true",
    "unbound, aws --address private-ip --ip 10.0.0.5/24, ip-freebind, true",
    "postfix, aws --address private-ip --ip 10.0.0.5/24, inet_interfaces, true",
    "haproxy, aws --address elastic-ip, '', false",
    "apache2, aws --address private-ip --ip 10.0.0.5/24, '', false"
  })
  void bothRemediesArePrintedIfABackupMayBindToTheFloatingIp(
      String unit, String options, String remedy, boolean expected) throws Exception {
    init("--node a,b --service " + unit + " --cloud " + options);

    assertEquals(expected, printed().matches(".*" + remedy + ".*remove 'runs'.*"), out::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"elastic-ip", "private-ip --ip 10.0.0.5/24"})
  void aKnownPortIsCheckedFromOutside(String address) throws Exception {
    init(AWS + "--port 443 --address " + address);

    OutsideCheck check = Objects.requireNonNull(spec().groups().getFirst().outside());
    assertEquals(443, assertInstanceOf(Monitor.Check.Tcp.class, check.check()).port());
    assertEquals(OutsideCheck.OnFail.MOVE, check.onFail());
  }

  /** So many nodes have no link, and only a private IP would show them where to connect. */
  @ParameterizedTest
  @ValueSource(strings = {"", " --port 443 --node c,d,e,f,g,h,i,j,k,l,m,n,o,p,q"})
  void nothingIsCheckedFromOutsideWithoutAPortOrAWayToIt(String options) throws Exception {
    init(AWS + "--address elastic-ip" + options);

    assertNull(spec().groups().getFirst().outside());
  }

  private int init(String options) throws InvalidInputException, IOException {
    InitCommand command =
        new InitCommand(
            (_, _, _) -> {
              throw new AssertionError("--offline opened the account");
            },
            Path.of("../.."),
            () -> terminal);
    List<String> words = new ArrayList<>(List.of(options.split(" ", -1)));
    words.addAll(List.of("--offline", "--output=" + folder));
    new CommandLine(command).setOut(new PrintWriter(out)).parseArgs(words.toArray(String[]::new));
    return command.call();
  }

  private String readFile(String name) throws IOException {
    return Files.readString(folder.resolve(name));
  }

  /** Returns the first group of each match. */
  private static List<String> findAll(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }

  /** Returns the output as one line. */
  private String printed() {
    return out.toString().replaceAll("\\s+", " ");
  }

  private ClusterSpec spec() {
    return assertInstanceOf(SpecResult.Valid.class, SpecReader.read(folder.resolve("cluster.yaml")))
        .spec();
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}

package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.commands.account.CloudAccount;
import dev.handoff.commands.connection.UserAccounts;
import dev.handoff.commands.installation.OciAccess;
import dev.handoff.controller.port.Samples;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.testing.oci.Instances;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.Principal;
import dev.handoff.testing.oci.Vcn;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Oracle's SDK against our own API server, which here denies everything but GET. */
final class InitOnOciTest {

  private final Vcn vcn = new Vcn();
  private final Instances instances = new Instances();
  private final LocalOci oci = LocalOci.start(vcn, instances);
  private final String subnet = vcn.subnet("10.0.0.", "fd00::");
  private final String vnic = vcn.vnic(subnet, "10.0.0.11");
  private String instance = "";
  private String profile = "DEFAULT";

  @TempDir private Path folder = Path.of("");

  @BeforeEach
  void createAccount() throws IOException {
    instances.state(instances.named("a"), "TERMINATED");
    instances.named("b", vcn.vnic(subnet, "10.0.0.12"));
    instance = instances.named("a", vcn.secondaryVnic(subnet, "10.0.0.13"), vnic);
    oci.policy(request -> request.method().equals("GET"));
    Principal user = oci.user("ann");
    Path key = Files.writeString(folder.resolve("key.pem"), user.privateKey());
    Files.writeString(
        folder.resolve("config"),
        "[DEFAULT]\ntenancy=%s\nuser=%s\nfingerprint=%s\nkey_file=%s\nregion=%s\n"
            .formatted(Principal.TENANCY, user.ocid(), user.fingerprint(), key, LocalOci.REGION));
  }

  @AfterEach
  void stop() {
    oci.close();
  }

  @Test
  void findsPrimaryVnicSubnetAndTenancy() throws IOException {
    InitRun run = init("--address private-ip --ip 10.0.0.50");

    assertEquals(NodeSpec.declared("a", instance, vnic, Map.of()), run.spec().nodes().getFirst());
    assertEquals(Address.PrivateIp.inboundOnly("address", "10.0.0.50", 24), run.address());
    String variables = Files.readString(folder.resolve("terraform.tfvars"));
    assertTrue(
        Stream.of(subnet, Principal.TENANCY, LocalOci.REGION).allMatch(variables::contains),
        variables);
  }

  @Test
  void warnsOfANodeThatAcceptsImdsV1() {
    instances.acceptImdsV1(instance);

    InitRun run = init("--address private-ip --ip 10.0.0.50");

    run.assertPrints("Node a accepts IMDSv1");
    run.assertPrints("true}' --instance-id " + instance);
    assertFalse(run.output().contains("Node b accepts"), run::output);
  }

  @Test
  void findsTheReservedPublicIpOfTheNodes() {
    vcn.reservedPublicIp("203.0.113.1", null);
    String id = vcn.reservedPublicIp("203.0.113.2", vcn.primaryIp(vnic));

    assertEquals(
        new Address.PublicIp("address", id, "10.0.0.254", 24, false),
        init("--address public-ip").address());
  }

  @Test
  void aPublicIpKeepsTheSecondaryIpThatItHas() {
    String id = vcn.reservedPublicIp("203.0.113.2", vcn.ephemeralIp(vnic, "10.0.0.77"));

    assertEquals(
        new Address.PublicIp("address", id, "10.0.0.77", 24, false),
        init("--address public-ip").address());
  }

  @Test
  void inAPublicSubnetEachNodeIsGivenAPublicIpOfItsOwn() {
    vcn.makePublic(subnet);
    String id = vcn.reservedPublicIp("203.0.113.2", vcn.primaryIp(vnic));

    InitRun run = init("--address public-ip");

    run.assertPrints("Node b reaches Oracle's services only by an internet gateway, and has no");
    run.assertPrints("its public IP 203.0.113.2 is the one that will move");
    run.assertPrints("public-ip update --public-ip-id " + id);
    run.assertPrints("--private-ip-id " + vcn.primaryIp(vnic));
  }

  @Test
  void aSubnetWithoutAGatewayCutsOffTheNodesAndTheFunction() {
    vcn.putRules(vcn.tableOf(subnet));

    InitRun run = init("--address private-ip --ip 10.0.0.50");

    run.assertPrints("Node a has no lasting route to Oracle's services in " + vcn.tableOf(subnet));
    run.assertPrints("The function has no lasting route");
  }

  @Test
  void aDefaultRouteThatMovesIsNoWayToTheStore() {
    init("--address route --ip 0.0.0.0/0 --route-table " + vcn.tableOf(subnet))
        .assertPrints("Node a has no lasting route");
  }

  @Test
  void aNatIsRefused() {
    init("--address nat-gateway").assertFails(ExitCode.BAD_INPUT, "only on AWS");
  }

  @Test
  void findsAnAddressInTheCompartmentOfTheNetwork() throws IOException {
    vcn.reservedPublicIp("203.0.113.2", vcn.primaryIp(vnic));
    vcn.moveTo("ocid1.compartment.oc1..network");

    init("--address public-ip");

    assertVariable("network_compartment_ids = [\"ocid1.compartment.oc1..network\"]");
  }

  @Test
  void terraformGetsTheProfileOfABrowserLogin() throws IOException {
    logIn(Duration.ofHours(1));

    init("--address private-ip --ip 10.0.0.50");

    assertVariable("config_file_profile = \"SSO\"");
    assertVariable("auth = \"SecurityToken\"");
  }

  @Test
  void anExpiredSessionSaysHowToLogIn() throws IOException {
    logIn(Duration.ofHours(-1));

    init("--address public-ip")
        .assertFails(ExitCode.UNREACHABLE, "oci session authenticate --profile-name SSO");
  }

  @Test
  void aFurtherClusterNamesOnlyTheCompartmentsThatTheInstallationLacks() {
    init("--address private-ip --ip 10.0.0.50");
    launchPair("c", "d", subnet, "10.0.0.2");
    launchPair("e", "f", subnet, "10.0.0.3");

    InitRun same = addCluster("api --node c,d --address private-ip --ip 10.0.0.51");
    vcn.moveTo("ocid1.compartment.oc1..network");
    InitRun other = addCluster("shop --node e,f --address private-ip --ip 10.0.0.52");

    same.assertPrints("cd ");
    assertFalse(same.output().contains("network_compartment_ids"), same::output);
    other.assertPrints("Add ocid1.compartment.oc1..network to network_compartment_ids");
  }

  @Test
  void aFurtherClusterMayNotTakeTheNodesOfTheFirst() {
    init("--address private-ip --ip 10.0.0.50");

    InitRun run = addCluster("api --node a,b --address private-ip --ip 10.0.0.51");

    assertNoClusterWasAdded(run, "the instance " + instance + " belongs to the cluster");
    run.assertPrints("is a second group");
  }

  @Test
  void aFurtherClusterMayNotTakeThePublicIpOfTheFirst() {
    String id = vcn.reservedPublicIp("203.0.113.2", vcn.primaryIp(vnic));
    init("--address public-ip");
    launchPair("c", "d", subnet, "10.0.0.2");

    assertNoClusterWasAdded(
        addCluster("api --node c,d --address public-ip --ip 203.0.113.2 --private-ip 10.0.0.51"),
        "the public IP " + id + " belongs to the cluster");
  }

  @Test
  void aFurtherClusterMayNotTakeThePrivateIpThatCarriesAPublicIp() {
    vcn.reservedPublicIp("203.0.113.2", vcn.primaryIp(vnic));
    init("--address public-ip --private-ip 10.0.0.50");
    launchPair("c", "d", subnet, "10.0.0.2");

    assertNoClusterWasAdded(
        addCluster("api --node c,d --address private-ip --ip 10.0.0.50"),
        "the private IP 10.0.0.50 belongs to the cluster");
  }

  @Test
  void aFurtherClusterMayHaveTheSamePrivateIpInAnotherSubnet() {
    init("--address private-ip --ip 10.0.0.50");
    launchPair("c", "d", vcn.subnet("10.0.0.", "fd01::"), "10.0.0.2");

    InitRun run = addCluster("api --node c,d --address private-ip --ip 10.0.0.50");

    assertEquals(ExitCode.DONE, run.code(), run::output);
  }

  private void launchPair(String first, String second, String subnetId, String ipPrefix) {
    instances.named(first, vcn.vnic(subnetId, ipPrefix + "1"));
    instances.named(second, vcn.vnic(subnetId, ipPrefix + "2"));
  }

  private InitRun addCluster(String options) {
    return InitRun.of(environment(), folder, "--service httpd --add-cluster " + options);
  }

  private void assertNoClusterWasAdded(InitRun run, String reason) {
    assertEquals(ExitCode.BAD_INPUT, run.code(), run::output);
    run.assertPrints(reason);
    assertFalse(Files.exists(folder.resolve("clusters")));
  }

  @Test
  void aProfileWithItsOwnKeyMustRepeatTheTenancyForTerraform() throws IOException {
    Path config = folder.resolve("config");
    String first = Files.readString(config);
    profile = "WORK";
    Files.writeString(config, first + "[WORK]\nregion=us-ashburn-1\n");
    assertEquals(Optional.empty(), OciAccess.findTerraformProfileProblem(environment()));
    Files.writeString(config, first + first.replace("DEFAULT", "WORK"));
    assertEquals(Optional.empty(), OciAccess.findTerraformProfileProblem(environment()));

    Files.writeString(config, first + first.replaceFirst("DEFAULT]\ntenancy=.*", "WORK]"));

    init("--address private-ip --ip 10.0.0.50")
        .assertPrints("Copy tenancy from DEFAULT to the profile WORK");
  }

  /** Adds a profile as 'oci session authenticate' writes it, and selects it. */
  private void logIn(Duration left) throws IOException {
    Principal user = Principal.named("bob");
    String claims =
        "{\"sub\":\"%s\",\"exp\":%d}"
            .formatted(user.ocid(), Instant.now().plus(left).getEpochSecond());
    String token =
        "e30."
            + Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(claims.getBytes(StandardCharsets.UTF_8))
            + ".c2ln";
    oci.key("ST$" + token, user.publicKey(), user.ocid());
    Files.writeString(
        folder.resolve("config"),
        "[SSO]\nkey_file=%s\nsecurity_token_file=%s\n"
            .formatted(
                Files.writeString(folder.resolve("session.pem"), user.privateKey()),
                Files.writeString(folder.resolve("token"), token)),
        StandardOpenOption.APPEND);
    profile = "SSO";
  }

  private void assertVariable(String line) throws IOException {
    String variables = Files.readString(folder.resolve("terraform.tfvars"));
    assertTrue(variables.contains(line), variables);
  }

  @Test
  void aRouteNeedsTheSourceCheckOff() {
    String table = vcn.routeTable();
    vcn.check(vnic, true);

    InitRun run = init("--address route --ip 0.0.0.0/0 --route-table " + table);

    assertEquals(Samples.route("address", "0.0.0.0/0", List.of(table)), run.address());
    run.assertPrints("--vnic-id " + vnic);
    assertFalse(run.output().contains("check of node b"), run::output);
  }

  @Test
  void rejectsAPrivateIpAcrossSubnets() {
    instances.named("c", vcn.vnic(vcn.subnet("10.0.1.", "fd01::"), "10.0.1.11"));

    init("--node c --address private-ip --ip 10.0.0.50")
        .assertFails(ExitCode.BAD_INPUT, "use a route");
  }

  @Test
  void deniedAccessSuggestsOffline() {
    oci.policy(_ -> false);

    init("--address public-ip").assertFails(ExitCode.UNREACHABLE, "--offline");
  }

  @Test
  void aMissingKeyFileIsNoCrash() throws IOException {
    Files.delete(folder.resolve("key.pem"));

    init("--address public-ip").assertFails(ExitCode.UNREACHABLE, "cannot read the account");
  }

  @Test
  void enrollAddsTheGroupOfTheLinkOnceAndKeepsOtherGroups() throws Exception {
    oci.policy(_ -> true);
    NodeSpec node = NodeSpec.declared("a", instance, vnic, Map.of());
    try (CloudAccount account = new UserAccounts(environment()).open(CloudName.oci, null, "")) {
      account.attach(node, "own");
      assertTrue(account.attach(node, "link").isPresent());
      assertFalse(account.attach(node, "link").isPresent());

      account.detach(node, "link");

      assertFalse(account.attach(node, "own").isPresent());
      assertTrue(account.attach(node, "link").isPresent());
    }
  }

  private Map<String, String> environment() {
    return Map.of(
        "OCI_CLI_CONFIG_FILE",
        folder.resolve("config").toString(),
        "OCI_CLI_PROFILE",
        profile,
        "HANDOFF_OCI_ENDPOINT",
        oci.endpoint().toString());
  }

  private InitRun init(String options) {
    return InitRun.of(
        environment(),
        folder,
        "--cloud oci --node a,b --service httpd --compartment "
            + LocalOci.COMPARTMENT
            + " "
            + options);
  }
}

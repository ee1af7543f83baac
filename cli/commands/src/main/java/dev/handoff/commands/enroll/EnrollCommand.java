package dev.handoff.commands.enroll;

import dev.handoff.commands.account.CloudAccount;
import dev.handoff.commands.account.CloudResource;
import dev.handoff.commands.connection.Disagreement;
import dev.handoff.commands.connection.Installations;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.commands.connection.TargetVariable;
import dev.handoff.commands.installation.DeployedStack;
import dev.handoff.commands.installation.DeploymentSource;
import dev.handoff.commands.installation.Installation;
import dev.handoff.commands.pool.PoolSetup.Member;
import dev.handoff.commands.stack.SamConfig;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.text.PlainText;
import dev.handoff.ui.Artifacts;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code handoff enroll}, which installs, upgrades or removes the beacon on a cluster's
 * nodes. It reads the cluster from the directory that {@code handoff init} generated.
 */
@Command(
    name = "enroll",
    description = {
      "Install, upgrade or remove the beacon on the nodes.",
      "The beacon is the Handoff agent that runs on each node. Run this command after"
          + " 'terraform apply' or 'sam deploy', in the directory that 'handoff init' wrote. On"
          + " each node, the command installs the matching package, writes beacon.yaml, and waits"
          + " for the first heartbeat. It does not stop your services, and it is safe to run"
          + " again.",
      "If you deployed with SAM, the command also makes the changes that CloudFormation"
          + " cannot make to existing instances. It tags the addresses and network interfaces,"
          + " grants the nodes their permissions, and allows traffic between the beacons (the"
          + " peer link). Run the command again whenever you add an address or a node to"
          + " cluster.yaml.",
      "The command updates the backup nodes first, and stops at the first failure. If a"
          + " previously working beacon rejects the new configuration or fails to store a"
          + " heartbeat, the command rolls back that beacon's package and configuration.",
      "The command logs in with 'ssh NODE'. The remote user must be root or have"
          + " passwordless sudo. The exit code is 1 if the command fails on any node."
    },
    footer = {
      "handoff enroll",
      "handoff enroll lb1=admin@10.0.1.11 lb2=admin@10.0.2.11",
      "handoff enroll --ssm my-bucket"
    })
public final class EnrollCommand extends BaseCommand {

  @Parameters(
      paramLabel = "NODE[=HOST]",
      description =
          "A node to enroll. Add =HOST if the SSH destination differs from the node's"
              + " name. For a member of a pool, the default destination is its private IP."
              + " Default: all nodes.")
  private List<String> nodes = new ArrayList<>();

  @Option(
      names = "--ssh",
      paramLabel = "COMMAND",
      description = "The ssh program with its options, such as 'ssh -i key.pem -l admin'.")
  private String ssh = "ssh";

  @Option(
      names = "--ssm",
      paramLabel = "BUCKET",
      description =
          "Use AWS Systems Manager instead of SSH, and copy the package through this S3"
              + " bucket. The bucket must be in the same region as the nodes. Requires the AWS"
              + " CLI.")
  private @Nullable String bucket;

  @Option(
      names = "--packages",
      paramLabel = "DIR",
      description =
          "The directory that contains the beacon packages. Default: the packages that"
              + " came with this command.")
  private @Nullable Path packages;

  @Option(
      names = "--rollback",
      description =
          "Install the beacon version that matches this command, even if the deployed"
              + " function is newer. By default, the nodes get the same version as the function.")
  private boolean rollback;

  @Option(
      names = "--remove",
      description =
          "Uninstall the beacon. The command changes no node if one of them still serves a group."
              + " If you name no node, you must run 'handoff destroy' first. The command then"
              + " also reverts the changes that it made for --launch-template or a SAM stack.")
  private boolean remove;

  @Option(
      names = "--overwrite",
      description =
          "Replace beacon.yaml even if it was edited manually. The edited file is saved as"
              + " beacon.yaml.edited.")
  private boolean overwrite;

  @Option(
      names = "--launch-template",
      description =
          "Prepare the future instances of each pool (Auto Scaling group) instead of"
              + " enrolling the running nodes. This adds the beacon to a new version of the"
              + " launch template, and adds the lifecycle hooks. No instance is replaced."
              + " First, the command logs in to the running members, or to those that you name,"
              + " and checks that they can get a package that fits them.")
  private boolean launchTemplate;

  @Option(
      names = {"-C", "--directory"},
      paramLabel = "DIR",
      description =
          "The directory that 'handoff init' wrote. Default: the current directory. This option overrides HANDOFF_STACK and HANDOFF_DEPLOYMENT.")
  private Path directory = Path.of("");

  private final CloudAccount.Opener accounts;
  private final Installations installations;
  private final Map<String, String> environment;
  private final String cliVersion;

  /** Creates the command. The environment's variables are passed to ssh and the AWS CLI. */
  public EnrollCommand(
      CloudAccount.Opener accounts, Installations installations, Map<String, String> environment) {
    this(accounts, installations, environment, Artifacts.version());
  }

  EnrollCommand(
      CloudAccount.Opener accounts,
      Installations installations,
      Map<String, String> environment,
      String cliVersion) {
    this.cliVersion = cliVersion;
    this.accounts = accounts;
    this.installations = installations;
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Integer call() throws InvalidInputException, IOException, NoControllerException {
    if (launchTemplate && remove) {
      throw new InvalidInputException(
          "--launch-template cannot be combined with --remove. To undo it, run 'handoff enroll --remove' without it.");
    }
    if (rollback && (remove || launchTemplate)) {
      throw new InvalidInputException(
          "--rollback cannot be combined with --remove or --launch-template. 'handoff manual upgrade' has the steps of a rollback.");
    }
    ClusterSpec declaredSpec = readSpec();
    if (launchTemplate
        && nodes.stream().anyMatch(node -> declaredSpec.node(node.split("=", 2)[0]).isPresent())) {
      throw new InvalidInputException(
          "--launch-template checks only members of a pool. Name their instance IDs, or no node.");
    }
    return SamConfig.existsIn(directory)
        ? enrollInStack(declaredSpec, SamConfig.read(directory, environment))
        : enrollByDeploymentFile(declaredSpec);
  }

  private int enrollByDeploymentFile(ClusterSpec declaredSpec)
      throws InvalidInputException, IOException, NoControllerException {
    DeploymentFile deployment = readDeploymentFile(declaredSpec);
    checkTarget(DeploymentSource.read(deploymentPath()), declaredSpec);
    try (CloudAccount account = accounts.open(deployment.cloud(), deployment.region(), "")) {
      PoolEnrollment pools =
          new PoolEnrollment(declaredSpec, deployment, account, this::printProgress);
      if (remove && nodes.isEmpty()) {
        pools.restoreLaunches();
      }
      Rollout rollout = createRollout(declaredSpec, pools.listMembers(), deployment, account);
      if (launchTemplate) {
        return pools.prepareLaunches(rollout) ? ExitCode.DONE : ExitCode.FAILED;
      }
      boolean done =
          remove ? rollout.remove() : rollout.install(selectBeaconPackages(deployment), () -> {});
      return done ? ExitCode.DONE : ExitCode.FAILED;
    }
  }

  private int enrollInStack(ClusterSpec spec, SamConfig sam)
      throws InvalidInputException, IOException, NoControllerException {
    if (launchTemplate) {
      throw new InvalidInputException("--launch-template is for pools, which need Terraform");
    }
    try (CloudAccount account =
        accounts.open(CloudName.aws, sam.region().isEmpty() ? null : sam.region(), "")) {
      boolean wasEnrolled = Files.exists(deploymentPath());
      DeployedStack deployed;
      try {
        deployed = account.stackSetup().readStack(sam.stack());
      } catch (IOException e) {
        if (!remove || nodes.isEmpty() || !wasEnrolled) {
          throw e;
        }
        // A named node can lose its beacon even after 'sam delete'.
        printWithNodePrefix(err(), sam.stack(), "not changed, because it cannot be read");
        return enrollByDeploymentFile(spec);
      }
      // Check the existing file before it is rewritten. With the credentials of another account,
      // the same name could have led to another stack.
      checkTarget(
          wasEnrolled
              ? DeploymentSource.read(deploymentPath())
              : new DeploymentSource(SamConfig.FILE, deployed.deployment(), null),
          spec);
      var stack = new StackEnrollment(spec, deployed, account, this::printProgress);
      if (!remove) {
        stack.requireCompatibleSpec();
      }
      stack.writeDeployment(directory);
      DeploymentFile deployment = readDeploymentFile(spec);
      Rollout rollout = createRollout(spec, List.of(), deployment, account);
      List<NodeSpec> chosen = rollout.nodes().stream().map(Enrollment::node).toList();
      if (!remove) {
        return rollout.install(
                selectBeaconPackages(deployment), () -> stack.grantPermissions(chosen))
            ? ExitCode.DONE
            : ExitCode.FAILED;
      }
      // Keep the stack's tags and permissions if the removal failed on any node. That node may
      // still serve a group, and the cluster needs the tags to fail over.
      if (!rollout.remove()) {
        printWithNodePrefix(
            err(), sam.stack(), "not changed. To go on without a node, name only the others.");
        return ExitCode.FAILED;
      }
      stack.revokePermissions(chosen);
      return ExitCode.DONE;
    }
  }

  private DeploymentFile readDeploymentFile(ClusterSpec spec)
      throws InvalidInputException, IOException {
    return DeploymentFile.read(deploymentPath(), spec.cluster());
  }

  private Path deploymentPath() {
    return directory.resolve(DeploymentFile.NAME);
  }

  /**
   * Refuses if the environment or the credentials point to another installation than the directory
   * does, or if the command would remove all beacons of a cluster that still exists.
   */
  private void checkTarget(DeploymentSource source, ClusterSpec spec)
      throws InvalidInputException, IOException, NoControllerException {
    if (!hasDirectoryOption()) {
      for (TargetVariable variable : TargetVariable.listSetIn(environment)) {
        DeploymentSource other = variable.read(installations, null);
        String remedy = "Unset %s, or confirm this directory with -C .".formatted(variable.name());
        refuseIfPresent(Disagreement.ofInstallations(other, source, remedy));
        refuseIfPresent(Disagreement.ofClusters(other, "cluster.yaml", spec.cluster(), remedy));
      }
    }
    try (Installation installation = installations.open(source.deployment())) {
      refuseIfPresent(Disagreement.ofAccounts(source, installation, "-C DIR"));
      if (remove && nodes.isEmpty()) {
        requireDestroyed(installation, spec.cluster());
      }
    }
  }

  private boolean hasDirectoryOption() {
    return command.commandLine().getParseResult().hasMatchedOption("--directory");
  }

  private static void refuseIfPresent(Optional<Disagreement> disagreement)
      throws InvalidInputException {
    if (disagreement.isPresent()) {
      throw disagreement.get().toRefusal();
    }
  }

  private void requireDestroyed(Installation installation, String cluster)
      throws InvalidInputException, IOException {
    Reading reading = installation.store().read(cluster);
    if (reading instanceof Reading.Unreadable unreadable) {
      throw new IOException(
          "nothing was changed: it is not known whether cluster %s still exists (%s). If you have destroyed it, name its nodes: handoff enroll --remove NODE..."
              .formatted(cluster, unreadable.detail()));
    }
    if (reading instanceof Reading.Found found && found.record().deletion() == null) {
      // Without these options, destroy would act on the cluster of the current directory.
      String target =
          hasDirectoryOption() ? " --deployment " + deploymentPath() + " --cluster " + cluster : "";
      throw new InvalidInputException(
          "nothing was changed: cluster %s (%s) still exists, and cannot fail over without its beacons. Run 'handoff destroy%s' first, or name the node that you want to remove."
              .formatted(cluster, installation.describeLocation(), target));
    }
  }

  private Rollout createRollout(
      ClusterSpec declaredSpec,
      List<Member> members,
      DeploymentFile deployment,
      CloudAccount account)
      throws InvalidInputException {
    ClusterSpec spec =
        declaredSpec.withNodesAndGroups(
            Stream.concat(declaredSpec.nodes().stream(), members.stream().map(Member::node))
                .toList(),
            declaredSpec.groups());
    Map<String, String> hosts = parseSshDestinations(spec);
    // Use a pool member's private IP as its default SSH destination, because the member's name is
    // an instance ID, which ssh cannot resolve.
    members.forEach(m -> hosts.replace(m.node().name(), m.node().name(), m.address()));
    NodeShell shell = createNodeShell(deployment, hosts);
    List<Enrollment> chosen = new ArrayList<>();
    Set<String> skipped =
        remove && nodes.isEmpty() && deployment.cloud() == CloudName.aws
            ? findTerminatedNodes(declaredSpec, account)
            : Set.of();
    for (String name : hosts.keySet()) {
      if (skipped.contains(name)) {
        printProgress(name, "skipped, because its instance no longer exists");
        continue;
      }
      NodeSpec node = spec.node(name).orElseThrow();
      chosen.add(
          new Enrollment(
              node, deployment, shell, account, overwrite, line -> printProgress(name, line)));
    }
    return new Rollout(chosen, (name, problem) -> printWithNodePrefix(err(), name, problem));
  }

  /**
   * Returns the names of the nodes whose instance is terminated. If the instances cannot be listed,
   * the result is empty, and the login shows whether a node exists.
   */
  private static Set<String> findTerminatedNodes(ClusterSpec spec, CloudAccount account) {
    try {
      List<String> existing = account.listInstances().stream().map(CloudResource::id).toList();
      return spec.nodes().stream()
          .filter(node -> node.instance() != null && !existing.contains(node.instance()))
          .map(NodeSpec::name)
          .collect(Collectors.toSet());
    } catch (IOException _) {
      return Set.of();
    }
  }

  private void printProgress(String name, String line) {
    printWithNodePrefix(out(), name, line);
  }

  private ClusterSpec readSpec() throws InvalidInputException {
    return switch (SpecReader.read(directory.resolve("cluster.yaml"))) {
      case SpecResult.Valid valid -> valid.spec();
      case SpecResult.Invalid invalid -> throw new InvalidInputException(invalid.toString());
    };
  }

  /**
   * Returns the SSH destination of each node that the command line names, keyed by node name and in
   * the given order. If no node is named, all nodes are included.
   */
  private Map<String, String> parseSshDestinations(ClusterSpec spec) throws InvalidInputException {
    List<String> nodeNames = spec.nodes().stream().map(NodeSpec::name).toList();
    Map<String, String> hosts = new LinkedHashMap<>();
    for (String argument : nodes.isEmpty() ? nodeNames : nodes) {
      String[] parts = argument.split("=", 2);
      if (!nodeNames.contains(parts[0])) {
        throw new InvalidInputException(
            "'%s' is not a node in cluster.yaml; it has %s"
                .formatted(parts[0], String.join(", ", nodeNames)));
      }
      hosts.put(parts[0], parts[parts.length - 1]);
    }
    return hosts;
  }

  private NodeShell createNodeShell(DeploymentFile deployment, Map<String, String> hosts)
      throws InvalidInputException {
    if (bucket == null) {
      return new SshShell(ssh, hosts, environment);
    }
    if (deployment.cloud() != CloudName.aws) {
      throw new InvalidInputException("--ssm applies only to AWS");
    }
    return new SsmShell(bucket, deployment.region(), environment);
  }

  /**
   * Returns the beacon packages to install. Unless {@code --rollback} is given, they have the
   * version of the deployed function rather than of this CLI, so that an older CLI cannot downgrade
   * the beacons by accident.
   */
  private BeaconPackages selectBeaconPackages(DeploymentFile deployment)
      throws InvalidInputException {
    if (rollback && isOlderVersion(deployment.version(), cliVersion)) {
      throw new InvalidInputException(
          "this command is version %s, and a beacon must not be newer than the function, which is %s. Run --rollback with the command of the version that you want to return to."
              .formatted(cliVersion, deployment.version()));
    }
    if (!rollback && packages == null && isOlderVersion(cliVersion, deployment.version())) {
      throw new InvalidInputException(
          "the function is version %s, but this command has the beacons of %s. Install the newer command, or add --rollback to downgrade the beacons."
              .formatted(deployment.version(), cliVersion));
    }
    Path home = Path.of(System.getProperty("handoff.home", ""));
    return new BeaconPackages(
        packages == null ? Artifacts.folder(home, "infra/release") : packages,
        rollback ? cliVersion : deployment.version());
  }

  private static boolean isOlderVersion(String version, String otherVersion) {
    try {
      return Version.parse(version).compareTo(Version.parse(otherVersion)) < 0;
    } catch (IllegalArgumentException _) {
      // Treat an unparsable version as not older, because a CLI that runs from class files has no
      // version number.
      return false;
    }
  }

  /**
   * Prints each line of the text with the node's name as a prefix. Control characters are filtered
   * out, because the text may come from a node and must not control the terminal.
   */
  private static void printWithNodePrefix(PrintWriter writer, String node, String text) {
    text.lines().forEach(line -> writer.println(node + ": " + PlainText.line(line, 1_000)));
    writer.flush();
  }
}

package dev.handoff.commands.enroll;

import dev.handoff.commands.account.CloudAccount;
import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Installs the beacon on one node, or removes it. Both operations are safe to repeat after any
 * failure. The steps that run on the node are shell functions in {@link NodeScript}.
 *
 * @param overwrite whether a manually edited beacon.yaml may be replaced
 * @param report receives a progress message for each step that makes a change
 */
record Enrollment(
    NodeSpec node,
    DeploymentFile deployment,
    NodeShell shell,
    CloudAccount account,
    boolean overwrite,
    Consumer<String> report) {

  /**
   * The result of inspecting a node before the installation.
   *
   * @param activeGroups the number of groups that are active on the node, or 0 if the node has no
   *     beacon
   * @param packageToInstall the package to install, or null if the node already has exactly the
   *     right package
   */
  record Inspection(Enrollment enrollment, int activeGroups, @Nullable Path packageToInstall) {}

  /**
   * Determines which package the node needs, and checks that the node can install it. Nothing
   * changes on the node except the package manager's caches.
   */
  Inspection inspect(BeaconPackages packages) throws IOException {
    String facts = readFactsAndVerifyIdentity(!overwrite);
    String architecture = parseFactValue(facts, "machine");
    Glibc glibc = Glibc.parse(parseFactValue(facts, "libc")).orElse(Glibc.OLDEST);
    BeaconPackages.Choice choice =
        packages.select(parseFactValue(facts, "format"), architecture, glibc);
    boolean installed = sha256(choice.file()).equals(parseFactValue(facts, "package"));
    if (!installed && choice.whyWithoutRuntime() != null) {
      report.accept(choice.whyWithoutRuntime() + "; looking for Java 25 in its distribution");
      requireDistributionJava(choice.file(), architecture);
    }
    String groups = parseFactValue(facts, "groups");
    return new Inspection(
        this,
        groups.matches("\\d{1,9}") ? Integer.parseInt(groups) : 0,
        installed ? null : choice.file());
  }

  /** Fails unless the node's package manager can get the Java on which the package depends. */
  private void requireDistributionJava(Path packageFile, String architecture) throws IOException {
    String fetchCommand = shell.offerFile(node, packageFile);
    String output =
        runScriptFunction(
            "download_dependencies",
            String.valueOf(packageFile.getFileName()),
            sha256(packageFile),
            fetchCommand);
    String reason = parseFactValue(output, "unavailable");
    if (!reason.isEmpty()) {
      throw new IOException(
          "it cannot get Java 25, so nothing was installed. Its package manager says:\n  %s\n%s"
              .formatted(reason.strip(), BeaconPackages.rebuildAdvice(architecture)));
    }
  }

  /**
   * Prepares a package for transfer to the node, for example by uploading it to S3. The node is not
   * changed.
   */
  void stagePackage(Path packageFile) throws IOException {
    shell.stageFile(packageFile);
  }

  /**
   * Gives the node the instance profile, security group and tags that it needs in the cloud. The
   * node's services are not interrupted.
   */
  void attachCloudResources() throws IOException {
    if (deployment.attachment() != null) {
      account.attach(node, deployment.attachment()).ifPresent(report);
    }
    if (node.isPoolMember()) {
      account.poolSetup().enrollMember(node, deployment.requireMemberNeeds());
    }
  }

  /**
   * Checks that this pool member can download a suitable beacon package. New members make the same
   * download when they boot, where nobody would see the error. If the check fails, the member is
   * left unchanged.
   */
  void checkDownload() throws IOException {
    readFactsAndVerifyIdentity(
        false); // Read the facts only to verify that the login reaches the right machine.
    String check = "{\n" + deployment.requireMemberNeeds().packageCheck() + "} </dev/null\n";
    String profile = deployment.attachment();
    // Attach the instance profile before the download, because the package bucket is private and a
    // member without an IAM role cannot read it.
    Optional<String> attached = profile == null ? Optional.empty() : account.attach(node, profile);
    report.accept("checking that a new member could download and run the beacon");
    try {
      shell.run(node, check);
    } catch (IOException e) {
      if (profile != null && attached.isPresent()) {
        account.detach(node, profile);
      }
      throw e;
    }
    attached.ifPresent(report);
  }

  /**
   * Writes the node's beacon.yaml, starts the beacon, and waits for its first heartbeat. On
   * failure, a previously working beacon is rolled back. If the rollback fails too, the exception's
   * message gives the reason.
   *
   * @param packageFile the package to install first, or null to keep the installed package
   */
  void install(@Nullable Path packageFile) throws IOException {
    String configuration = deployment.requireBeaconConfig(node);
    if (overwrite) {
      runScriptFunction("set_edits_aside");
    }
    String output;
    if (packageFile == null) {
      output = runScriptFunction("start_beacon", configuration);
    } else {
      String name = String.valueOf(packageFile.getFileName());
      report.accept("installing " + name);
      output =
          runScriptFunction(
              "start_beacon",
              configuration,
              name,
              sha256(packageFile),
              shell.offerFile(node, packageFile));
    }
    report.accept(output.substring(output.lastIndexOf('\n') + 1));
  }

  /** Checks that the login reaches the right node, and that the node serves no group. */
  void checkRemovable() throws IOException {
    readFactsAndVerifyIdentity(false);
    runScriptFunction("await_drained");
  }

  /** Removes the beacon from a node that has passed {@link #checkRemovable}. */
  void remove() throws IOException {
    runScriptFunction("remove_beacon");
    if (deployment.attachment() != null) {
      account.detach(node, deployment.attachment());
    }
    if (node.isPoolMember()) {
      account.poolSetup().unenrollMember(node, deployment.requireMemberNeeds());
    }
    report.accept("beacon removed");
  }

  /**
   * Inspects the node, and returns facts about it as {@code name=value} lines. Throws if the login
   * reaches a different machine than expected, or a node of another cluster or installation.
   * Otherwise, a stale entry in the SSH configuration or a copied spec could take a node away from
   * a live cluster.
   *
   * @param failIfConfigEdited whether to throw also if beacon.yaml was edited manually
   */
  private String readFactsAndVerifyIdentity(boolean failIfConfigEdited) throws IOException {
    String configuration = deployment.requireBeaconConfig(node);
    String facts =
        failIfConfigEdited
            ? runScriptFunction("inspect", configuration)
            : runScriptFunction("inspect");
    String instance = parseFactValue(facts, "instance");
    if (instance.matches("(i-|ocid1\\.instance\\.).*") && !instance.equals(node.instance())) {
      throw new IOException(
          "this login leads to %s, but the node is %s".formatted(instance, node.instance()));
    }
    String cluster = parseFactValue(facts, "cluster");
    if (!cluster.isEmpty() && !cluster.equals(deployment.cluster())) {
      throw new IOException(
          "it is a node of the cluster '%s', and this directory is for '%s'. A second service on the same nodes is a second group in the cluster.yaml of '%1$s'. To move the node, first run 'handoff enroll --remove NODE' in that cluster's directory."
              .formatted(cluster, deployment.cluster()));
    }
    String heading = parseFactValue(facts, "heading");
    if (!heading.isEmpty() && !configuration.startsWith(heading + "\n")) {
      throw new IOException(
          "its /etc/handoff/beacon.yaml is for another node or installation. It begins with:\n%s\nIf this is the right machine, delete that file."
              .formatted(heading));
    }
    return facts;
  }

  private static String parseFactValue(String facts, String name) {
    return facts
        .lines()
        .filter(line -> line.startsWith(name + "="))
        .map(line -> line.substring(name.length() + 1))
        .findFirst()
        .orElse("");
  }

  private String runScriptFunction(String... functionAndArguments) throws IOException {
    return shell.run(node, NodeScript.textWithCall(functionAndArguments));
  }

  private static String sha256(Path packageFile) throws IOException {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(packageFile)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}

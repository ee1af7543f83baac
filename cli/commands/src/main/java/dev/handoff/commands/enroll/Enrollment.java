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
 * Sets up one node, or undoes that. Both can be repeated after any failure. The steps on the node
 * are the functions of {@link NodeScript}.
 *
 * @param overwrite whether a configuration that was changed by hand may be replaced
 * @param report gets a line for each step that changes something
 */
record Enrollment(
    NodeSpec node,
    DeploymentFile deployment,
    NodeShell shell,
    CloudAccount account,
    boolean overwrite,
    Consumer<String> report) {

  /**
   * What an inspection has found.
   *
   * @param activeGroups how many groups the node's beacon runs; 0 if there is no beacon
   * @param packageToInstall the package that the node should have; null: it has exactly that one
   */
  record Inspection(Enrollment enrollment, int activeGroups, @Nullable Path packageToInstall) {}

  /** Finds out which package the node needs and can install, and changes only caches. */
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

  /** Brings a package within the node's reach. That changes no node. */
  void stagePackage(Path packageFile) throws IOException {
    shell.stageFile(packageFile);
  }

  /** Gives the node what it needs from the cloud. That interrupts nothing. */
  void attachCloudResources() throws IOException {
    if (deployment.attachment() != null) {
      account.attach(node, deployment.attachment()).ifPresent(report);
    }
    if (node.isPoolMember()) {
      account.poolSetup().enrollMember(node, deployment.requireMemberNeeds());
    }
  }

  /**
   * Lets a member download a package that fits it, as a new one would at its boot, where nobody
   * watches. If that fails, the member is as it was.
   */
  void checkDownload() throws IOException {
    readFactsAndVerifyIdentity(false); // Fails if the login leads to another machine.
    String check = "{\n" + deployment.requireMemberNeeds().packageCheck() + "} </dev/null\n";
    String profile = deployment.attachment();
    // The bucket is private, so a member without a role cannot even try.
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
   * Writes the configuration, and waits for a beat. If this fails, a beacon that worked before has
   * been restored, or the message says why not.
   *
   * @param packageFile the package to install first; null: none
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

  void remove() throws IOException {
    readFactsAndVerifyIdentity(false);
    runScriptFunction("remove_beacon");
    if (deployment.attachment() != null) {
      account.detach(node, deployment.attachment());
    }
    if (node.isPoolMember()) {
      account.poolSetup().unenrollMember(node, deployment.requireMemberNeeds());
    }
    report.accept("beacon removed");
  }

  /** A stale entry in the SSH configuration must not turn another cluster's node into this one. */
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

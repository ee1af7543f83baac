package dev.handoff.commands.init;

import dev.handoff.commands.enroll.NodeScript;
import dev.handoff.commands.installation.DeployedStack;
import dev.handoff.commands.stack.SamConfig;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.ui.Artifacts;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A project's {@code vendor} directory, which has copies of the Terraform modules or the SAM
 * template, the controller function and the enrollment script. The copies pin the Handoff version
 * that the project deploys, regardless of which CLI version is installed.
 *
 * @param home the root of Handoff's Git clone or installed package, from which the files are copied
 */
record VendorFolder(Path home, Path project) {

  static final String NAME = "vendor";

  private static final String VERSION_FILE = "VERSION";
  private static final String LAMBDA_ZIP = "handoff-aws-lambda.zip";

  /**
   * Throws if the Terraform modules that must be copied are missing. Call this early, so that the
   * user does not answer the prompts in vain.
   */
  void requireSourceModules(CloudName cloud) throws InvalidInputException {
    Path module = home.resolve("infra/terraform/" + cloud);
    if (!Files.isDirectory(module)) {
      throw new InvalidInputException(module + " is missing; check HANDOFF_HOME");
    }
  }

  /**
   * Replaces the vendor directory with the files of this CLI's version. Returns notes for the user
   * about artifacts that could not be copied because they have not been built.
   */
  List<String> upgrade() throws InvalidInputException, IOException {
    if (!Files.exists(vendorDirectory().resolve(VERSION_FILE))) {
      throw new InvalidInputException(
          "%s has no vendor/ from 'handoff init'; run this in the directory that it wrote, or name it with --output"
              .formatted(project.toAbsolutePath()));
    }
    CloudName cloud =
        Files.isDirectory(vendorDirectory().resolve("terraform/oci"))
            ? CloudName.oci
            : CloudName.aws;
    requireSourceModules(cloud);
    List<VendorBeacons.PackageKind> kinds = vendorBeacons().listExistingKinds();
    if (kinds.isEmpty() && anyClusterHasPool()) {
      kinds = VendorBeacons.kindsFor(Set.of());
    }
    try (Stream<Path> old = Files.walk(vendorDirectory())) {
      for (Path path : old.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
    return Stream.concat(copyFiles(cloud).stream(), vendorBeacons().copyPackages(kinds).stream())
        .toList();
  }

  private boolean anyClusterHasPool() throws IOException {
    if (hasPool(project)) {
      return true;
    }
    Path addedClusters = project.resolve("clusters");
    if (!Files.isDirectory(addedClusters)) {
      return false;
    }
    try (Stream<Path> directories = Files.list(addedClusters)) {
      return directories.anyMatch(VendorFolder::hasPool);
    }
  }

  private static boolean hasPool(Path clusterDirectory) {
    return SpecReader.read(clusterDirectory.resolve(ProjectFiles.SPEC))
            instanceof SpecResult.Valid valid
        && !valid.spec().pools().isEmpty();
  }

  /**
   * Copies the beacon packages that new pool members install, and returns notes about them for the
   * user.
   *
   * @param architectures the members' CPU architectures, or an empty set for all architectures
   */
  List<String> addBeaconPackages(Set<String> architectures) throws IOException {
    List<String> missing = vendorBeacons().copyPackages(VendorBeacons.kindsFor(architectures));
    return missing.isEmpty()
        ? List.of(
            "New members download the beacon from S3 when they boot, so they need a route to it. vendor/beacon has the .deb and the .rpm; you can delete the format that your image does not use.")
        : missing;
  }

  private VendorBeacons vendorBeacons() {
    return new VendorBeacons(home, vendorDirectory().resolve("beacon"));
  }

  /**
   * Copies the Terraform modules or the SAM template, the enrollment script and, for AWS, the
   * Lambda zip into the vendor directory. Returns a note for the user if the zip has not been
   * built, and otherwise an empty list.
   */
  List<String> copyFiles(CloudName cloud) throws IOException {
    Files.writeString(
        Files.createDirectories(vendorDirectory()).resolve(VERSION_FILE),
        Artifacts.version() + "\n");
    Files.writeString(vendorDirectory().resolve("enroll.sh"), NodeScript.text());
    if (SamConfig.existsIn(project)) {
      // Add the version as a stack output by appending it to the template. This works because
      // Outputs is the template's last section.
      Files.writeString(
          vendorDirectory().resolve("template.yaml"),
          Files.readString(home.resolve("infra/sam/template.yaml"))
              + "  %s:\n    Description: The release whose beacons 'handoff enroll' installs\n    Value: \"%s\"\n"
                  .formatted(DeployedStack.VERSION_OUTPUT, Artifacts.version()));
    } else {
      copyModules(cloud);
    }
    if (cloud == CloudName.aws) {
      if (!Files.exists(sourceLambdaZip())) {
        return List.of(
            "This clone has no Lambda zip. Build it with './mvnw package -DskipTests', and then run 'handoff init --upgrade'.");
      }
      Files.copy(sourceLambdaZip(), vendorDirectory().resolve(LAMBDA_ZIP));
    }
    return List.of();
  }

  private void copyModules(CloudName cloud) throws IOException {
    String policies = cloud == CloudName.aws ? "policies" : "policies/oci";
    String module = "terraform/" + cloud;
    for (String part :
        List.of(module, module + "-node", module + "-clusters", "terraform/project", policies)) {
      Path target = Files.createDirectories(vendorDirectory().resolve(part));
      try (var files =
          Files.newDirectoryStream(home.resolve("infra/" + part), "*.{tf,tftpl,sh,json,txt}")) {
        for (Path file : files) {
          Files.copy(file, target.resolve(file.getFileName()));
        }
      }
    }
  }

  private Path vendorDirectory() {
    return project.resolve(NAME);
  }

  private Path sourceLambdaZip() {
    return Artifacts.folder(home, "functions/aws").resolve(LAMBDA_ZIP);
  }
}

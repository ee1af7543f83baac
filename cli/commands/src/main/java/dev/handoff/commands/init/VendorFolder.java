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
 * The copy of the Terraform modules or the SAM template, the function and the script for the nodes
 * in a project. With it, the project decides which version runs, not the locally installed command.
 *
 * @param home the clone or the installed package
 */
record VendorFolder(Path home, Path project) {

  static final String NAME = "vendor";

  private static final String VERSION_FILE = "VERSION";
  private static final String LAMBDA_ZIP = "handoff-aws-lambda.zip";

  /** Fails before any question is asked if this command has no modules to copy. */
  void requireSourceModules(CloudName cloud) throws InvalidInputException {
    Path module = home.resolve("infra/terraform/" + cloud);
    if (!Files.isDirectory(module)) {
      throw new InvalidInputException(module + " is missing; check HANDOFF_HOME");
    }
  }

  /** Replaces the copy with this command's files, and returns what is still missing. */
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
    if (kinds.isEmpty()
        && SpecReader.read(project.resolve(ProjectFiles.SPEC)) instanceof SpecResult.Valid valid
        && !valid.spec().pools().isEmpty()) {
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

  /**
   * Copies the packages that new members of a pool install, and returns what the user should know.
   *
   * @param architectures the members' architectures; empty: any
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

  /** Copies the files, and returns what is still missing. */
  List<String> copyFiles(CloudName cloud) throws IOException {
    Files.writeString(
        Files.createDirectories(vendorDirectory()).resolve(VERSION_FILE),
        Artifacts.version() + "\n");
    Files.writeString(vendorDirectory().resolve("enroll.sh"), NodeScript.text());
    if (SamConfig.existsIn(project)) {
      // The outputs are the template's last section.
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
    for (String part : List.of("terraform/" + cloud, "terraform/" + cloud + "-node", policies)) {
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

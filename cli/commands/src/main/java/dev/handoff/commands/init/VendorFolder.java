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
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A project's {@code vendor} directory, which has copies of the Terraform modules or the SAM
 * template, the controller function and the enrollment script. The copies pin the Handoff version
 * that the project deploys, regardless of which CLI version is installed.
 *
 * @param home the root of Handoff's Git clone or installed package, from which the files are copied
 * @param vendorDirectory where the copies are. It is the project's {@code vendor}, except during an
 *     upgrade
 */
record VendorFolder(Path home, Path project, Path vendorDirectory) {

  static final String NAME = "vendor";

  private static final String SCHEMA = "cluster-spec.schema.json";
  private static final String VERSION_FILE = "VERSION";
  private static final String LAMBDA_ZIP = "handoff-aws-lambda.zip";

  /** The most symbolic links that Linux follows in one path. The limit ends a loop of links. */
  private static final int MAX_LINKS = 40;

  VendorFolder(Path home, Path project) {
    this(home, project, project.resolve(NAME));
  }

  /**
   * Returns the comment that makes an editor check a spec against the copied JSON Schema.
   *
   * @param addedCluster whether the spec lies in a folder under {@code clusters}
   */
  static String schemaComment(boolean addedCluster) {
    return "# yaml-language-server: $schema=%s%s/%s"
        .formatted(addedCluster ? "../../" : "", NAME, SCHEMA);
  }

  /**
   * Returns the directory that {@code vendor} links to, or this one if it is no symbolic link. The
   * target need not exist, as after an upgrade that was killed between its two renames.
   */
  VendorFolder withLinksFollowed() throws IOException {
    Path target = vendorDirectory;
    for (int links = 0; links < MAX_LINKS && Files.isSymbolicLink(target); links++) {
      // Parse the link's text again, which drops the trailing slash that a shell's completion adds.
      target = target.resolveSibling(Files.readSymbolicLink(target).toString());
    }
    return new VendorFolder(home, project, target);
  }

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
   * Replaces the vendor directory with the files of this CLI's version, either completely or not at
   * all. The new files are written beside the old ones, and two renames then exchange them.
   *
   * @return a note for each artifact that this CLI lacks. Unless the list is empty, nothing was
   *     changed
   * @throws InvalidInputException if the directory is no project, is shared with a project of
   *     another kind, or a file cannot be copied
   * @throws IOException if the project cannot be read, or the staging directory cannot be removed
   */
  List<String> upgrade() throws InvalidInputException, IOException {
    restoreAfterUnfinishedExchange();
    if (!Files.exists(vendorDirectory.resolve(VERSION_FILE))) {
      throw new InvalidInputException(
          "%s has no vendor/ from 'handoff init'; run this in the directory that it wrote, or name it with --output"
              .formatted(project.toAbsolutePath()));
    }
    CloudName cloud = new ProjectFiles(project).readCloud();
    requireSourceModules(cloud);
    List<VendorBeacons.PackageKind> kinds = vendorBeacons().listExistingKinds();
    if (kinds.isEmpty() && anyClusterHasPool()) {
      kinds = VendorBeacons.kindsFor(Set.of());
    }
    deleteStagingDirectory();
    try {
      VendorFolder next = new VendorFolder(home, project, stagingDirectory().resolve("new"));
      List<String> missing = new ArrayList<>(next.copyFiles(cloud));
      missing.addAll(next.vendorBeacons().copyPackages(kinds));
      if (missing.isEmpty()) {
        requireNoFilesOfOtherProjects(next);
        missing.addAll(vendorBeacons().describeLostRuntimes(next.vendorBeacons()));
      }
      if (missing.isEmpty()) {
        Files.move(vendorDirectory, replacedDirectory(), StandardCopyOption.ATOMIC_MOVE);
        Files.move(next.vendorDirectory, vendorDirectory, StandardCopyOption.ATOMIC_MOVE);
      }
      return missing;
    } catch (IOException e) {
      throw new InvalidInputException(
          "cannot copy the new files from %s to %s (%s), so vendor/ was not changed; correct that, and run the command again"
              .formatted(home, project.toAbsolutePath(), e));
    } finally {
      restoreAfterUnfinishedExchange();
      deleteStagingDirectory();
    }
  }

  /**
   * Refuses to replace the target of a symbolic link that also serves a project of another kind. An
   * upgrade copies only this project's modules or template, so the other project would lose its
   * own.
   */
  private void requireNoFilesOfOtherProjects(VendorFolder next) throws InvalidInputException {
    for (String part : List.of("template.yaml", "terraform/aws", "terraform/oci")) {
      if (Files.isSymbolicLink(project.resolve(NAME))
          && Files.exists(vendorDirectory.resolve(part))
          && !Files.exists(next.vendorDirectory.resolve(part))) {
        throw new InvalidInputException(
            "vendor links to %s, whose %s belongs to another kind of project and would be lost, so nothing was changed; replace the link with a copy of its target, and run the command again"
                .formatted(vendorDirectory.toAbsolutePath().normalize(), part));
      }
    }
  }

  /** Moves the old files back if an upgrade has failed or was killed between its two renames. */
  private void restoreAfterUnfinishedExchange() throws IOException {
    if (!Files.exists(vendorDirectory) && Files.exists(replacedDirectory())) {
      Files.move(replacedDirectory(), vendorDirectory, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /**
   * Returns the directory in which an upgrade prepares the new files, and to which it moves the
   * old. It is beside the vendor directory, because a rename cannot leave its file system.
   */
  private Path stagingDirectory() {
    return vendorDirectory.resolveSibling("." + vendorDirectory.getFileName() + "-upgrade");
  }

  private Path replacedDirectory() {
    return stagingDirectory().resolve("old");
  }

  private void deleteStagingDirectory() throws IOException {
    Path staging = stagingDirectory();
    if (!Files.exists(staging)) {
      return;
    }
    try (Stream<Path> files = Files.walk(staging)) {
      for (Path path : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    } catch (IOException | UncheckedIOException e) {
      throw new IOException(
          "cannot delete the temporary directory %s (%s); delete it, and run the command again"
              .formatted(staging.toAbsolutePath(), e),
          e);
    }
  }

  private boolean anyClusterHasPool() throws IOException {
    return new ProjectFiles(project)
        .listSpecFiles().stream()
            .anyMatch(file ->
                SpecReader.read(file) instanceof SpecResult.Valid valid
                    && !valid.spec().pools().isEmpty());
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
    return new VendorBeacons(home, vendorDirectory.resolve("beacon"));
  }

  /**
   * Copies the Terraform modules or the SAM template, the enrollment script, the schema and, for
   * AWS, the Lambda zip into the vendor directory. Returns a note for the user if the zip has not
   * been built, and otherwise an empty list.
   */
  List<String> copyFiles(CloudName cloud) throws IOException {
    Files.writeString(
        Files.createDirectories(vendorDirectory).resolve(VERSION_FILE), Artifacts.version() + "\n");
    Files.writeString(vendorDirectory.resolve("enroll.sh"), NodeScript.text());
    try (InputStream schema =
        Objects.requireNonNull(SpecReader.class.getResourceAsStream(SCHEMA))) {
      Files.copy(schema, vendorDirectory.resolve(SCHEMA));
    }
    if (SamConfig.existsIn(project)) {
      // Add the version as a stack output by appending it to the template. This works because
      // Outputs is the template's last section.
      Files.writeString(
          vendorDirectory.resolve("template.yaml"),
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
      Files.copy(sourceLambdaZip(), vendorDirectory.resolve(LAMBDA_ZIP));
    }
    return List.of();
  }

  private void copyModules(CloudName cloud) throws IOException {
    String policies = cloud == CloudName.aws ? "policies" : "policies/oci";
    String module = "terraform/" + cloud;
    for (String part :
        List.of(module, module + "-node", module + "-clusters", "terraform/project", policies)) {
      Path target = Files.createDirectories(vendorDirectory.resolve(part));
      try (var files =
          Files.newDirectoryStream(home.resolve("infra/" + part), "*.{tf,tftpl,sh,json,txt}")) {
        for (Path file : files) {
          Files.copy(file, target.resolve(file.getFileName()));
        }
      }
    }
  }

  private Path sourceLambdaZip() {
    return Artifacts.folder(home, "functions/aws").resolve(LAMBDA_ZIP);
  }
}

package dev.handoff.commands.init;

import dev.handoff.commands.stack.SamConfig;
import dev.handoff.config.TextFiles;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The user's files in a project directory. It writes either all generated files or none, and never
 * overwrites an existing file.
 */
record ProjectFiles(Path directory) {

  static final String SPEC = "cluster.yaml";
  static final String MAIN = "main.tf";
  static final String BACKEND = "backend.tf";
  static final String VARIABLES = "terraform.tfvars";
  static final String ADDED_CLUSTERS = "clusters";

  /**
   * Throws if the directory already contains Handoff or Terraform files. Otherwise, Terraform would
   * merge the generated main.tf with the existing Terraform files, or would destroy the resources
   * in an existing state file.
   */
  void requireUnusedDirectory() throws InvalidInputException {
    if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    String names =
        "{"
            + String.join(
                ",",
                SPEC,
                VARIABLES,
                SamConfig.FILE,
                "deployment.json",
                VendorFolder.NAME,
                "*.tf",
                "*.tf.json",
                "*.tfstate")
            + "}";
    try (var files = Files.newDirectoryStream(directory, names)) {
      var found = files.iterator();
      if (found.hasNext()) {
        throw new InvalidInputException(
            found.next()
                + " already exists; choose another directory with --output, or add a cluster to this installation with --add-cluster NAME");
      }
    } catch (IOException e) {
      throw unwritableDirectoryError(e);
    }
  }

  /**
   * Returns the cloud whose modules the project's Terraform files call, or AWS for a SAM project.
   * The content of vendor/ cannot tell, because it may be incomplete.
   */
  CloudName readCloud() throws IOException {
    try (var files = Files.newDirectoryStream(directory, "[!.]*.tf")) {
      for (Path file : files) {
        if (TextFiles.read(file).contains(VendorFolder.NAME + "/terraform/oci")) {
          return CloudName.oci;
        }
      }
    }
    return CloudName.aws;
  }

  /** Returns the spec files that Terraform reads, beginning with that of the first cluster. */
  List<Path> listSpecFiles() throws IOException {
    Path added = directory.resolve(ADDED_CLUSTERS);
    try (Stream<Path> folders = Files.isDirectory(added) ? Files.list(added) : Stream.empty()) {
      return Stream.concat(Stream.of(directory), folders.sorted())
          .map(folder -> folder.resolve(SPEC))
          .filter(Files::exists)
          .toList();
    }
  }

  void write(Map<String, String> files) throws InvalidInputException, IOException {
    List<Path> created = new ArrayList<>();
    try {
      Files.createDirectories(directory.toAbsolutePath());
      for (var file : new TreeMap<>(files).entrySet()) {
        created.add(Files.createFile(directory.resolve(file.getKey())));
        Files.writeString(created.getLast(), file.getValue());
      }
    } catch (IOException e) {
      for (Path file : created) {
        Files.deleteIfExists(file);
      }
      throw unwritableDirectoryError(e);
    }
  }

  /**
   * Appends the lines that exclude Terraform's state and downloads to .gitignore, unless it has
   * them. Returns a note for the user if the file cannot be written, and otherwise an empty list.
   */
  List<String> extendGitignore() {
    Path file = directory.resolve(".gitignore");
    List<String> missing = new ArrayList<>(List.of(".terraform/", "*.tfstate*"));
    try {
      String text = Files.exists(file) ? TextFiles.read(file) : "";
      missing.removeAll(text.lines().toList());
      if (!missing.isEmpty()) {
        String separator = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
        Files.writeString(
            file,
            separator + String.join("\n", missing) + "\n",
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND,
            LinkOption.NOFOLLOW_LINKS); // Git does not read a .gitignore that is a link.
      }
      return List.of();
    } catch (IOException _) {
      return List.of(
          ".gitignore is a link or cannot be written. Make sure that Git ignores %s, so that you do not commit Terraform's state and downloads."
              .formatted(String.join(" and ", missing)));
    }
  }

  private InvalidInputException unwritableDirectoryError(IOException cause) {
    return new InvalidInputException(
        "cannot write to %s (%s); choose another directory with --output"
            .formatted(directory.toAbsolutePath(), cause));
  }
}

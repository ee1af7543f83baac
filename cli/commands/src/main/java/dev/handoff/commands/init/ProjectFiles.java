package dev.handoff.commands.init;

import dev.handoff.commands.stack.SamConfig;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes all files or none, and never replaces one. */
record ProjectFiles(Path directory) {

  static final String SPEC = "cluster.yaml";
  static final String MAIN = "main.tf";
  static final String BACKEND = "backend.tf";
  static final String VARIABLES = "terraform.tfvars";

  /**
   * Rejects a directory that is in use. Terraform would merge main.tf with other Terraform files,
   * and would destroy the resources of another state.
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

  /** Keeps Terraform's state and downloads out of a commit, unless the directory has own rules. */
  void writeGitignore() throws IOException {
    Path file = directory.resolve(".gitignore");
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      Files.writeString(file, ".terraform/\n*.tfstate*\n");
    }
  }

  private InvalidInputException unwritableDirectoryError(IOException cause) {
    return new InvalidInputException(
        "cannot write to %s (%s); choose another directory with --output"
            .formatted(directory.toAbsolutePath(), cause));
  }
}

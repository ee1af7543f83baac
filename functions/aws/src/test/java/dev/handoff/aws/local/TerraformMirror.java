package dev.handoff.aws.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lets Terraform take the provider from a mirror on this machine, if there is one. */
public final class TerraformMirror {

  private static final String PROVIDER = "registry.terraform.io/hashicorp/aws";

  /** Common locations of provider mirrors. */
  private static final List<String> PLACES =
      List.of("/opt", "/usr/local/share", "/usr/share", System.getProperty("user.home"));

  private TerraformMirror() {}

  /** Writes a configuration file for the variable {@code TF_CLI_CONFIG_FILE} into a folder. */
  public static Path configuration(Path folder) throws IOException {
    String text =
        find()
            .map(root ->
                "provider_installation {\n  filesystem_mirror { path = \"%s\" }\n}\n"
                    .formatted(root))
            .orElse("");
    return Files.writeString(folder.resolve("terraformrc"), text + "disable_checkpoint = true\n");
  }

  private static Optional<Path> find() {
    for (String place : PLACES) {
      try (Stream<Path> folders = Files.list(Path.of(place))) {
        Optional<Path> found =
            folders.filter(folder -> Files.isDirectory(folder.resolve(PROVIDER))).findFirst();
        if (found.isPresent()) {
          return found;
        }
      } catch (IOException e) {
        // Skip a missing or unreadable location.
      }
    }
    return Optional.empty();
  }
}

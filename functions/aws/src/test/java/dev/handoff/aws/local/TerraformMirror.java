package dev.handoff.aws.local;

import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The providers that {@code .ci/install-tools} has installed. Terraform gets no others. */
public final class TerraformMirror {

  private TerraformMirror() {}

  /**
   * Returns the root of the filesystem mirror.
   *
   * @throws AssertionError if it is missing; the message says how to install it
   */
  public static Path folder() {
    Path mirror = Tool.home().resolve("providers").toAbsolutePath();
    if (!Files.isDirectory(mirror)) {
      throw new AssertionError(mirror + " is missing. Install it with: sudo .ci/install-tools");
    }
    return mirror;
  }

  /** Writes Terraform's configuration into a folder, and returns the variables that select it. */
  public static Map<String, String> environment(Path folder) throws IOException {
    String text =
        """
        disable_checkpoint = true
        provider_installation {
          filesystem_mirror { path = "%s" }
        }
        """
            .formatted(folder());
    Path file = Files.writeString(folder.resolve("terraformrc"), text);
    return Map.of("TF_CLI_CONFIG_FILE", file.toString(), "TF_IN_AUTOMATION", "1");
  }
}

package dev.handoff.packages;

import dev.handoff.testing.Program;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Renders the modules' templates with the real Terraform, which needs no provider for that. */
final class TerraformConsole {

  private TerraformConsole() {}

  /** Returns the value of a string expression. It writes a temporary file into the folder. */
  static String evaluate(String expression, Path folder) throws IOException {
    Files.writeString(
        folder.resolve("expression"), "base64encode(" + expression.replace('\n', ' ') + ")");
    return Program.shell(
            "CHECKPOINT_DISABLE=1 TF_CLI_CONFIG_FILE=/dev/null "
                + Tool.TERRAFORM.path()
                + " console <expression | base64 -di")
        .output(folder);
  }
}

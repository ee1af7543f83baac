package dev.handoff.commands.stack;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.handoff.commands.installation.AwsAccess;
import dev.handoff.config.TextFiles;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The settings in {@code samconfig.toml}, the file from which {@code sam deploy} and {@code sam
 * delete} take their options. A directory that has this file is deployed by SAM, and not by
 * Terraform.
 *
 * @param region the stack's region, or an empty string for the region of the user's profile
 * @see <a
 *     href="https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/serverless-sam-cli-config.html">the
 *     format</a>
 */
public record SamConfig(String stack, String region) {

  public static final String FILE = "samconfig.toml";

  /**
   * The name of the file with additional settings for each node's beacon.yaml. It corresponds to
   * the Terraform variable {@code beacon_settings}.
   */
  public static final String BEACON_SETTINGS = "beacon_settings.yaml";

  /** Returns whether SAM deploys the installation in this directory. */
  public static boolean existsIn(Path directory) {
    return Files.exists(directory.resolve(FILE));
  }

  /**
   * Reads the stack name and region from a directory's {@code samconfig.toml}. Like {@code sam
   * deploy}, it uses the section {@code default}, and prefers the deploy parameters to the global
   * parameters.
   *
   * @param environment the environment variables of this process
   * @throws InvalidInputException if the file is not TOML, names no stack, or names a different AWS
   *     profile than this process uses
   * @throws IOException if the file cannot be read
   */
  public static SamConfig read(Path directory, Map<String, String> environment)
      throws InvalidInputException, IOException {
    Path file = directory.resolve(FILE);
    JsonNode tables;
    try {
      tables = new TomlMapper().readTree(TextFiles.read(file));
    } catch (JsonProcessingException e) {
      JsonLocation at = e.getLocation();
      throw new InvalidInputException(
          "%s:%d:%d: this is not TOML: %s"
              .formatted(file, at.getLineNr(), at.getColumnNr(), e.getOriginalMessage()));
    }
    String stack = readDeployParameter(tables, "stack_name");
    if (stack.isEmpty()) {
      throw new InvalidInputException(
          file + " names no stack; add stack_name = \"NAME\" below [default.global.parameters]");
    }
    // Require the AWS profile that SAM deploys with. Otherwise the command could act on the wrong
    // account, for example if production and staging have stacks of the same name.
    String profile = readDeployParameter(tables, "profile");
    String activeProfile =
        Objects.requireNonNullElse(AwsAccess.configuredProfileName(environment), "default");
    if (!profile.isEmpty() && !profile.equals(activeProfile)) {
      throw new InvalidInputException(
          "%s deploys with the profile '%s'; run this command with AWS_PROFILE=%2$s"
              .formatted(file, profile));
    }
    return new SamConfig(stack, readDeployParameter(tables, "region"));
  }

  private static String readDeployParameter(JsonNode config, String key) {
    JsonNode deployValue = config.at("/default/deploy/parameters/" + key);
    return (deployValue.isMissingNode()
            ? config.at("/default/global/parameters/" + key)
            : deployValue)
        .asText("");
  }

  /**
   * Returns the text of {@code samconfig.toml} with the given stack parameters. Parameters with an
   * empty value keep the template's default.
   */
  public String toToml(Map<String, String> parameters) {
    String overrides =
        parameters.entrySet().stream()
            .filter(parameter -> !parameter.getValue().isEmpty())
            .map(parameter ->
                "  " + toTomlString(parameter.getKey() + "=" + parameter.getValue()) + ",\n")
            .collect(Collectors.joining());
    return """
    # The options of 'sam validate', 'sam deploy' and 'sam delete'. 'handoff enroll' finds the stack by this file.
    version = 0.1

    [default.global.parameters]
    stack_name = %s
    template_file = "vendor/template.yaml"
    # With a folder of its own in SAM's bucket, deleting this stack does not delete the code of another one.
    s3_prefix = %1$s
    %s
    [default.deploy.parameters]
    capabilities = "CAPABILITY_NAMED_IAM"
    resolve_s3 = true
    fail_on_empty_changeset = false
    # vendor/template.yaml describes these parameters, and has more.
    # If you delete a line, the stack keeps that parameter's last value. To reset a parameter, set it to its
    # default, such as "Fence=false". Write an empty value with both kinds of quotes: 'AlertEmail=""'.
    parameter_overrides = [
    %s]
    """
        .formatted(
            toTomlString(stack),
            region.isEmpty() ? "" : "region = " + toTomlString(region) + "\n",
            overrides);
  }

  /**
   * Returns a text as a quoted TOML string. The library writes only the values, because it cannot
   * write the file's comments.
   */
  private static String toTomlString(String text) {
    try {
      String assignment = new TomlMapper().writeValueAsString(Map.of("key", text));
      return assignment.substring(assignment.indexOf('=') + 1).strip();
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}

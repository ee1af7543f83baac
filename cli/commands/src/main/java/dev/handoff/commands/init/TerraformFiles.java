package dev.handoff.commands.init;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.CloudName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Renders the Terraform files. The modules in vendor/ read nodes and addresses from cluster.yaml,
 * so main.tf is the same for all clusters on a cloud.
 */
record TerraformFiles(CloudName cloud) {

  /**
   * The maximum length of an installation's name before the random suffix is added. With the
   * suffix, the name must fit the limit of the Terraform modules' variable {@code name}.
   */
  private static final int MAX_NAME_STEM_LENGTH = 25;

  String renderMainTf() throws IOException {
    return readTemplate("common.tf") + "\n" + readTemplate(cloud + ".tf");
  }

  /**
   * Renders terraform.tfvars. A variable whose value is unknown is commented out, so that Terraform
   * prompts for it.
   *
   * @param endpointTables the route tables that get an endpoint for DynamoDB
   */
  String renderTfvars(
      ClusterSpec spec,
      List<String> emails,
      Map<String, String> knownVariables,
      List<String> endpointTables) {
    List<String> entries = new ArrayList<>();
    entries.add("name = " + toHclString(generateInstallationName(spec.cluster())));
    entries.add("emails = " + toHclList(emails));
    for (String variable : requiredVariableNames()) {
      String value = knownVariables.getOrDefault(variable, "");
      entries.add((value.isEmpty() ? "# " : "") + variable + " = " + toHclString(value));
    }
    if (cloud == CloudName.aws) {
      entries.add("dynamodb_route_tables = " + toHclList(endpointTables));
    } else {
      entries.add(
          "network_compartment_ids = "
              + toHclList(
                  Prompter.splitWords(knownVariables.getOrDefault("network_compartment_ids", ""))));
      for (String variable : List.of("config_file_profile", "auth")) {
        if (knownVariables.containsKey(variable)) {
          entries.add(variable + " = " + toHclString(knownVariables.get(variable)));
        }
      }
    }
    List<List<String>> commandLines = Draft.commandsToAllow(spec);
    if (!commandLines.isEmpty()) {
      entries.add(renderAllowedCommands(commandLines));
    }
    return "# main.tf describes these variables.\n\n" + String.join("\n\n", entries) + "\n";
  }

  /**
   * Renders the Terraform variable {@code beacon_settings}, so that it allows the beacons to run
   * exactly the given command lines.
   */
  static String renderAllowedCommands(List<List<String>> commandLines) {
    return commandLines.stream()
        .map(line -> "  " + toHclList(line) + ",\n")
        .collect(Collectors.joining("", "beacon_settings = { allow = { commands = [\n", "] } }"));
  }

  /**
   * Returns the value of a string variable in the text of terraform.tfvars, or an empty string if
   * the variable is not set.
   */
  static String parseStringVariable(String tfvarsText, String name) {
    Matcher value = Pattern.compile("(?m)^" + name + "\\s*=\\s*\"([^\"]*)\"").matcher(tfvarsText);
    return value.find() ? value.group(1) : "";
  }

  /**
   * Renders backend.tf. A Terraform backend cannot refer to variables, so the values of {@code
   * name} and {@code region} are copied into the file.
   *
   * @param tfvarsText the text of terraform.tfvars
   */
  static String renderBackendTf(String bucket, String tfvarsText) {
    String region = parseStringVariable(tfvarsText, "region");
    return """
    # Keeps Terraform's state where colleagues and pipelines find it, and lets only one of them apply at a time.
    terraform {
      backend "s3" {
        bucket       = %s
        key          = %s
        region       = %s
        encrypt      = true
        use_lockfile = true
      }
    }
    """
        .formatted(
            toHclString(bucket),
            toHclString(parseStringVariable(tfvarsText, "name") + "/terraform.tfstate"),
            region.isEmpty() ? "null" : toHclString(region));
  }

  /**
   * Returns an installation name that consists of the cluster's name and one of over a million
   * random suffixes. A lookup could not prove that a name is unused, because IAM names are shared
   * among regions, and because a colleague may have generated files without applying them yet.
   */
  static String generateInstallationName(String cluster) {
    String stem = "handoff-" + cluster.toLowerCase(Locale.ROOT);
    int minSuffix = 36 * 36 * 36;
    String suffix = Integer.toString(new SecureRandom().nextInt(minSuffix, 36 * minSuffix), 36);
    return stem.substring(0, Math.min(stem.length(), MAX_NAME_STEM_LENGTH)) + "-" + suffix;
  }

  /**
   * Returns notes for the user about missing Terraform variables, problems with the credentials,
   * and the installation's effects on existing resources.
   */
  List<String> notes(Map<String, String> knownVariables, List<String> endpointTables) {
    List<String> notes = new ArrayList<>();
    List<String> missing =
        requiredVariableNames().stream()
            .filter(name -> knownVariables.getOrDefault(name, "").isEmpty())
            .toList();
    if (!missing.isEmpty()) {
      notes.add("Set in terraform.tfvars: " + String.join(", ", missing) + ".");
    }
    if (cloud == CloudName.aws) {
      notes.addAll(NextSteps.describeChangesOnAws(endpointTables));
    }
    if (knownVariables.getOrDefault("network_compartment_ids", "").contains("ocid1.tenancy.")) {
      notes.add(
          "The network is in the root compartment, so the controller may move addresses in the whole tenancy. A compartment for the network limits that.");
    }
    if (knownVariables.containsKey("profile_fault")) {
      notes.add(knownVariables.get("profile_fault"));
    }
    if (knownVariables.containsKey("config_file")) {
      notes.add(
          "Terraform ignores OCI_CLI_CONFIG_FILE. Make sure that ~/.oci/config has the same profile as %s."
              .formatted(knownVariables.get("config_file")));
    }
    return notes;
  }

  private List<String> requiredVariableNames() {
    return cloud == CloudName.aws
        ? List.of("region")
        : List.of("region", "tenancy_id", "compartment_id", "subnet_id", "image");
  }

  static String toHclList(List<String> texts) {
    return texts.stream().map(TerraformFiles::toHclString).toList().toString();
  }

  private static String toHclString(String text) {
    return '"' + escapeForHcl(text) + '"';
  }

  private static String escapeForHcl(String text) {
    return text.replace("\\", "\\\\")
        .replace("\"", "\\\"")
        .replace("\n", "\\n")
        .replace("${", "$${")
        .replace("%{", "%%{");
  }

  private static String readTemplate(String name) throws IOException {
    try (InputStream in = TerraformFiles.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}

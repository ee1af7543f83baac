package dev.handoff.init;

import dev.handoff.cli.Artifacts;
import dev.handoff.cli.CloudName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Renders the Terraform files. main.tf reads nodes and addresses from cluster.yaml, so it is the
 * same for all clusters on a cloud.
 *
 * @param home the absolute path of the clone or the installed package
 */
record TerraformFiles(CloudName cloud, Path home) {

  /** The limit of the modules' variable {@code name}. */
  private static final int MAX_NAME = 30;

  String configuration() throws IOException {
    return (template("common.tf") + "\n" + template(cloud + ".tf"))
        .replace("{{home}}", escape(home.toString()));
  }

  /** Renders terraform.tfvars. An unknown value becomes a comment, so Terraform asks for it. */
  String variables(String cluster, List<String> emails, Map<String, String> known) {
    String name = "handoff-" + cluster.toLowerCase(Locale.ROOT);
    List<String> entries = new ArrayList<>();
    entries.add("name = " + quote(name.substring(0, Math.min(name.length(), MAX_NAME))));
    entries.add("emails = " + emails.stream().map(TerraformFiles::quote).toList());
    for (String variable : required()) {
      String value = known.getOrDefault(variable, "");
      entries.add((value.isEmpty() ? "# " : "") + variable + " = " + quote(value));
    }
    if (cloud == CloudName.aws) {
      entries.add("artifact = " + quote(artifact().toString()));
    }
    return "# main.tf describes these variables.\n\n" + String.join("\n\n", entries) + "\n";
  }

  /** Returns what Terraform still lacks. */
  List<String> notes(Map<String, String> known) {
    List<String> notes = new ArrayList<>();
    List<String> missing =
        required().stream().filter(name -> known.getOrDefault(name, "").isEmpty()).toList();
    if (!missing.isEmpty()) {
      notes.add("Set in terraform.tfvars: " + String.join(", ", missing) + ".");
    }
    Path module = home.resolve("infra/terraform/" + cloud);
    if (!Files.isDirectory(module)) {
      notes.add(module + " is missing. Correct the 'source' of the modules in main.tf.");
    }
    if (cloud == CloudName.aws && !Files.exists(artifact())) {
      notes.add(
          "Build the Lambda zip with './mvnw package -DskipTests', or set 'artifact' in terraform.tfvars.");
    }
    if (cloud == CloudName.aws) {
      notes.add(
          "Terraform adds a policy to the nodes' IAM roles. Every instance with such a role can then read all heartbeats and write to their table, so give the nodes a role of their own.");
    }
    return notes;
  }

  private List<String> required() {
    return cloud == CloudName.aws
        ? List.of("region")
        : List.of("region", "tenancy_id", "compartment_id", "subnet_id", "image");
  }

  private Path artifact() {
    return Artifacts.folder(home, "functions/aws").resolve("handoff-aws-lambda.zip");
  }

  private static String quote(String text) {
    return '"' + escape(text) + '"';
  }

  private static String escape(String text) {
    return text.replace("\\", "\\\\")
        .replace("\"", "\\\"")
        .replace("\n", "\\n")
        .replace("${", "$${")
        .replace("%{", "%%{");
  }

  private static String template(String name) throws IOException {
    try (InputStream in = TerraformFiles.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}

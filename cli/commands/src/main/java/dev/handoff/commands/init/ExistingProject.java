package dev.handoff.commands.init;

import dev.handoff.commands.stack.SamConfig;
import dev.handoff.config.Formats;
import dev.handoff.config.TextFiles;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A directory that {@code handoff init} generated earlier, and to which another cluster is being
 * added. Terraform automatically finds each clusters/NAME/cluster.yaml, and writes a
 * deployment.json next to that file.
 *
 * @param tfvarsText the text of terraform.tfvars
 */
record ExistingProject(Path directory, CloudName cloud, String tfvarsText, OtherClusters clusters) {

  private static final Pattern ROUTE_TABLES_VARIABLE =
      Pattern.compile("(?m)^dynamodb_route_tables\\s*=\\s*\\[([^]#]*)]");
  private static final Pattern COMPARTMENTS_VARIABLE =
      Pattern.compile("(?m)^network_compartment_ids\\s*=\\s*\\[([^]]*)]");

  /**
   * Reads the project in a directory, and checks that a cluster with the given name can be added.
   *
   * @throws InvalidInputException if the directory has no Terraform installation, if one of its
   *     specs is invalid, or if the cluster's name is invalid or already in use
   */
  static ExistingProject openToAddCluster(String cluster, Path directory)
      throws InvalidInputException, IOException {
    Prompter.requireValid(cluster, Formats.CLUSTER_NAME);
    Path tfvarsFile = directory.resolve(ProjectFiles.VARIABLES);
    Path firstSpecFile = directory.resolve(ProjectFiles.SPEC);
    if (SamConfig.existsIn(directory)) {
      throw new InvalidInputException(
          "with SAM, each cluster has a stack of its own; run 'handoff init --sam' in a new directory");
    }
    if (!Files.exists(tfvarsFile) || !Files.exists(firstSpecFile)) {
      throw new InvalidInputException(
          "%s has no installation; run this in the directory that 'handoff init' wrote, or name it with --output"
              .formatted(directory.toAbsolutePath()));
    }
    ProjectFiles files = new ProjectFiles(directory);
    ExistingProject project =
        new ExistingProject(
            directory, files.readCloud(), TextFiles.read(tfvarsFile), OtherClusters.read(files));
    if (Files.exists(project.clusterDirectory(cluster))
        || project.clusters().hasClusterNamed(cluster)) {
      throw new InvalidInputException(
          "this installation already has a cluster '%s'; choose another name".formatted(cluster));
    }
    return project;
  }

  Path clusterDirectory(String cluster) {
    return directory.resolve(ProjectFiles.ADDED_CLUSTERS).resolve(cluster);
  }

  /**
   * Returns the value of a string variable in terraform.tfvars, or an empty string if the variable
   * is not set.
   */
  String variable(String name) {
    return TerraformFiles.parseStringVariable(tfvarsText, name);
  }

  /**
   * Returns the variables in terraform.tfvars, keyed by name. A variable that is not a plain string
   * has an empty value.
   */
  Map<String, String> stringVariables() {
    return Pattern.compile("(?m)^\\w+")
        .matcher(tfvarsText)
        .results()
        .map(MatchResult::group)
        .distinct()
        .collect(Collectors.toMap(name -> name, this::variable));
  }

  /**
   * Returns a note for each compartment that the user must add to terraform.tfvars, so that the
   * controller can move the new cluster's addresses. The compartments are not added automatically,
   * because that would widen the controller's permissions.
   *
   * @param newClusterVariables the Terraform variables that were looked up for the new cluster
   */
  List<String> describeMissingCompartments(Map<String, String> newClusterVariables) {
    Matcher list = COMPARTMENTS_VARIABLE.matcher(tfvarsText);
    String listed = list.find() ? list.group(1) : "";
    return Prompter.splitWords(newClusterVariables.getOrDefault("network_compartment_ids", ""))
        .stream()
        .filter(id -> !listed.contains('"' + id + '"'))
        .map(id ->
            "Add %s to network_compartment_ids in terraform.tfvars, or the controller may not move this cluster's address."
                .formatted(id))
        .toList();
  }

  /**
   * Adds route tables to the list in terraform.tfvars of tables that get a DynamoDB endpoint. If
   * that list is not found, returns a note that asks the user to add the tables manually.
   */
  List<String> addEndpointTables(List<String> routeTableIds) throws IOException {
    if (routeTableIds.isEmpty()) {
      return List.of();
    }
    // Edit the bytes instead of the text, so that a comment in any encoding stays as it is.
    Path file = directory.resolve(ProjectFiles.VARIABLES);
    Matcher list =
        ROUTE_TABLES_VARIABLE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (!list.find()) {
      return List.of(
          "Add %s to dynamodb_route_tables in terraform.tfvars."
              .formatted(String.join(", ", routeTableIds)));
    }
    Set<String> tables = new TreeSet<>(routeTableIds);
    Pattern.compile("rtb-\\w+")
        .matcher(list.group(1))
        .results()
        .map(MatchResult::group)
        .forEach(tables::add);
    Files.writeString(
        file,
        list.replaceFirst(
            "dynamodb_route_tables = " + TerraformFiles.toHclList(List.copyOf(tables))),
        StandardCharsets.ISO_8859_1);
    return List.of();
  }
}

package dev.handoff.commands.init;

import dev.handoff.commands.stack.SamConfig;
import dev.handoff.config.Formats;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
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
 * A directory that {@code handoff init} has written, and that gets a further cluster. Its main.tf
 * finds each clusters/NAME/cluster.yaml by itself, and writes a deployment.json beside it.
 *
 * @param tfvarsText the text of terraform.tfvars
 */
record ExistingProject(Path directory, CloudName cloud, String tfvarsText) {

  private static final Pattern ROUTE_TABLES_VARIABLE =
      Pattern.compile("(?m)^dynamodb_route_tables\\s*=\\s*\\[([^]#]*)]");
  private static final Pattern COMPARTMENTS_VARIABLE =
      Pattern.compile("(?m)^network_compartment_ids\\s*=\\s*\\[([^]]*)]");

  /**
   * Reads the directory.
   *
   * @throws InvalidInputException if it has no installation, or the name is invalid or taken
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
    boolean oci = Files.isDirectory(directory.resolve(VendorFolder.NAME + "/terraform/oci"));
    ExistingProject project =
        new ExistingProject(
            directory, oci ? CloudName.oci : CloudName.aws, Files.readString(tfvarsFile));
    if (Files.exists(project.clusterDirectory(cluster))
        || Files.readString(firstSpecFile).matches("(?ims).*^cluster: '?" + cluster + "'?\\s.*")) {
      throw new InvalidInputException(
          "this installation already has a cluster '%s'; choose another name".formatted(cluster));
    }
    return project;
  }

  Path clusterDirectory(String cluster) {
    return directory.resolve("clusters").resolve(cluster);
  }

  /** Returns the value of a variable that is a plain string; empty if it is not set. */
  String variable(String name) {
    return TerraformFiles.parseStringVariable(tfvarsText, name);
  }

  /** Returns all variables that are plain strings. */
  Map<String, String> stringVariables() {
    return Pattern.compile("(?m)^\\w+")
        .matcher(tfvarsText)
        .results()
        .map(MatchResult::group)
        .distinct()
        .collect(Collectors.toMap(name -> name, this::variable));
  }

  /**
   * Tells the user to list the compartments in which the controller could not move a new cluster's
   * address. That widens its rights, so it is the user's decision.
   *
   * @param newClusterVariables the variables that this cluster alone would have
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

  /** Adds route tables to those that get an endpoint, and returns what is left for the user. */
  List<String> addEndpointTables(List<String> routeTableIds) throws IOException {
    if (routeTableIds.isEmpty()) {
      return List.of();
    }
    Matcher list = ROUTE_TABLES_VARIABLE.matcher(tfvarsText);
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
        directory.resolve(ProjectFiles.VARIABLES),
        list.replaceFirst(
            "dynamodb_route_tables = " + TerraformFiles.toHclList(List.copyOf(tables))));
    return List.of();
  }
}

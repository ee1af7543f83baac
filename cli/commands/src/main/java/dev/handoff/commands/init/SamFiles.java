package dev.handoff.commands.init;

import dev.handoff.commands.stack.SamConfig;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.LinkSpec;
import dev.handoff.ui.InvalidInputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Renders samconfig.toml and beacon_settings.yaml for an installation that SAM deploys.
 *
 * @param knownVariables the values that were looked up in the account, of which {@code region} and
 *     {@code vpc_id} are used
 * @param endpointTables the IDs of the route tables that get a DynamoDB endpoint
 */
record SamFiles(
    ClusterSpec spec,
    List<String> emails,
    Map<String, String> knownVariables,
    List<String> endpointTables) {

  private static final String BEACON_SETTINGS_HEADER =
      """
      # More keys for the beacon.yaml of each node. 'handoff enroll' rolls out a change. For example:
      # allow: {commands: [[/usr/local/bin/my-check, argument]]}
      """;

  /**
   * Returns the content of each file, keyed by file name. Throws if there is a pool or more than
   * one email address, because the SAM template supports neither.
   */
  Map<String, String> renderFiles() throws InvalidInputException {
    if (!spec.pools().isEmpty()) {
      throw new InvalidInputException("an Auto Scaling group needs Terraform; leave out --sam");
    }
    if (emails.size() > 1) {
      throw new InvalidInputException(
          "--sam takes one --email; subscribe further addresses to the stack's topic later");
    }
    String name = TerraformFiles.generateInstallationName(spec.cluster());
    LinkSpec link = spec.beat().link();
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("Name", name);
    parameters.put("AlertEmail", String.join("", emails));
    parameters.put("Fence", spec.fence() == Fencing.NONE ? "" : "true");
    parameters.put("VpcId", knownVariables.getOrDefault("vpc_id", ""));
    parameters.put("LinkPort", link == null ? "" : "" + link.port());
    parameters.put("EndpointRouteTables", String.join(",", endpointTables));
    String lines =
        Draft.commandsToAllow(spec).stream()
            .map(line -> "    - " + line.stream().map(Json::write).toList() + "\n")
            .collect(Collectors.joining());
    String allow = lines.isEmpty() ? "" : "allow:\n  commands:\n" + lines;
    return Map.of(
        SamConfig.FILE,
        new SamConfig(name, knownVariables.getOrDefault("region", "")).toToml(parameters),
        SamConfig.BEACON_SETTINGS,
        BEACON_SETTINGS_HEADER + allow);
  }

  /** Returns a note for each setting that is still missing from samconfig.toml. */
  List<String> describeMissingSettings() {
    List<String> notes = new ArrayList<>();
    if (!knownVariables.containsKey("vpc_id")) {
      notes.add("Add \"VpcId=ID\" with the VPC of the nodes to the parameters in samconfig.toml.");
    }
    if (knownVariables.getOrDefault("region", "").isEmpty()) {
      notes.add("samconfig.toml names no region, so the stack goes to the region of your profile.");
    }
    if (emails.isEmpty()) {
      notes.add(
          "Nobody gets alerts until you add \"AlertEmail=ADDRESS\" to the parameters in samconfig.toml.");
    }
    return notes;
  }
}

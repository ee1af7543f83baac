package dev.handoff.beacon.host.ocf;

import dev.handoff.beacon.host.driver.Advice;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the parameters of a spec with those in an agent's meta-data. Uses regular expressions,
 * because the beacon's runtime has no XML parser, and only two attributes of one element are
 * needed.
 */
final class OcfParameters {

  private static final Pattern PARAMETER =
      Pattern.compile("<parameter\\s[^>]*?\\bname=[\"']([^\"']+)[^>]*>");
  private static final Pattern REQUIRED = Pattern.compile("\\brequired=[\"'](1|true)");

  private OcfParameters() {}

  /**
   * Returns a warning for each required parameter that the spec omits, and for each parameter that
   * the agent does not know. These are not errors, because many agents have a default for a
   * parameter that they declare as required.
   */
  static List<Advice> checkAgainstMetadata(String metadata, Set<String> specParameters) {
    if (!metadata.contains("<resource-agent")) {
      return List.of();
    }
    List<Advice> advice = new ArrayList<>();
    Set<String> unknown = new TreeSet<>(specParameters);
    unknown.remove("OCF_CHECK_LEVEL");
    for (Matcher parameter = PARAMETER.matcher(metadata); parameter.find(); ) {
      String name = parameter.group(1);
      unknown.remove(name);
      if (!specParameters.contains(name) && REQUIRED.matcher(parameter.group()).find()) {
        advice.add(Advice.warning("the agent requires '" + name + "': add it to 'parameters'"));
      }
    }
    for (String name : unknown) {
      advice.add(Advice.warning("the agent has no parameter '" + name + "': check the spelling"));
    }
    return List.copyOf(advice);
  }
}

package dev.handoff.tools.simulate;

import dev.handoff.events.spec.Score;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Values;
import dev.handoff.placement.Candidate;
import dev.handoff.placement.Member.FailCount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Fail-counts, which Pacemaker keeps as node attributes for each operation: {@code
 * fail-count-httpd#monitor_10000}. A resource's count is their sum.
 */
final class FailCounts {

  private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+)(?:\\.(\\d+))?.*");

  private final CibNodes nodes;
  private final String suffix;

  FailCounts(Cib cib, CibNodes nodes) {
    this.nodes = nodes;
    this.suffix = isPerResource(cib.root().get("crm_feature_set", "")) ? "" : "#.+_[0-9]+";
  }

  /** Before feature set 3.0.13 there was one count for each resource. */
  private static boolean isPerResource(String featureSet) {
    var matcher = VERSION.matcher(featureSet);
    if (!matcher.matches()) {
      return true;
    }
    int[] parts = new int[3];
    for (int i = 0; i < 3; i++) {
      @Nullable String part = matcher.group(i + 1);
      parts[i] = part == null || part.length() > 6 ? 0 : Integer.parseInt(part);
    }
    return parts[0] < 3 || (parts[0] == 3 && parts[1] == 0 && parts[2] < 13);
  }

  List<FailCount> of(String resource) throws MalformedConfigurationException {
    Pattern count =
        Pattern.compile("fail-count-" + Pattern.quote(resource) + "(:[0-9]+)?" + suffix);
    Pattern lastFailure =
        Pattern.compile("last-failure-" + Pattern.quote(resource) + "(:[0-9]+)?" + suffix);
    List<FailCount> counts = new ArrayList<>();
    for (Candidate node : nodes.candidates()) {
      Score sum = Score.ZERO;
      long last = 0;
      Settings attributes = Settings.of(node.attributes(), 0);
      for (String name : node.attributes().keySet()) {
        if (count.matcher(name).matches()) {
          sum = sum.plus(Values.parseScore(name, attributes.get(name)));
        } else if (lastFailure.matcher(name).matches()) {
          last = Math.max(last, Numbers.read(attributes, name, 0));
        }
      }
      if (sum.value() > 0) {
        Instant when = last > 0 ? Instant.ofEpochSecond(last) : null;
        counts.add(new FailCount(node.name(), sum.value(), when));
      }
    }
    return counts;
  }

  @Nullable FailCount on(List<FailCount> counts, String node) {
    return counts.stream().filter(c -> c.node().equals(node)).findFirst().orElse(null);
  }
}

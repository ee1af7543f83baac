package dev.handoff.tools.simulate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/** Writes parts of a CIB with random choices. */
final class RandomXml {
  private final Random random;
  private final StringBuilder xml = new StringBuilder();
  private final Map<String, String> pairIds = new HashMap<>();
  private int ids;

  RandomXml(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  boolean chance(int percent) {
    return below(100) < percent;
  }

  String oneOf(String... values) {
    return oneOf(List.of(values));
  }

  String oneOf(List<String> values) {
    return values.get(below(values.size()));
  }

  /** Returns {@code name=value} with one of the values in this percentage of calls, else "". */
  String maybe(int percent, String name, String... values) {
    return chance(percent) ? " " + name + "=" + oneOf(values) : "";
  }

  /** Like {@link #maybe}, as an XML attribute. */
  String attribute(int percent, String name, String... values) {
    return chance(percent) ? " " + name + "='" + oneOf(values) + "'" : "";
  }

  /** Appends a line, replacing each {@code @} with a new id. */
  void line(String text) {
    xml.append(Pattern.compile("@").matcher(text).replaceAll(_ -> "id='i" + ids++ + "'"))
        .append('\n');
  }

  /** Writes {@code a=b c=d} as a set. A meta-attribute may refer to an equal, earlier one. */
  void pairs(String set, String pairs) {
    if (pairs.isEmpty()) {
      return;
    }
    line("<" + set + (set.contains(" id=") ? ">" : " @>"));
    for (String pair : pairs.strip().split(" ", -1)) {
      if (set.startsWith("meta") && pairIds.containsKey(pair) && chance(5)) {
        line("<nvpair id-ref='" + pairIds.get(pair) + "'/>");
      } else {
        pairIds.put(pair, "i" + ids);
        line("<nvpair @ name='" + pair.replace("=", "' value='") + "'/>");
      }
    }
    line("</" + set.split(" ", 2)[0] + ">");
  }

  /** Converts {@code class:provider:type} into XML attributes. */
  static String agent(String agent) {
    String[] parts = agent.split("[: ]", -1);
    return " class='%s' provider='%s' type='%s'"
        .formatted(parts[0], parts[1], parts[2])
        .replace(" provider=''", "");
  }

  /** Writes a primitive. The agent may be followed by parameters. */
  void primitive(String id, String agent, String meta) {
    line("<primitive id='" + id + "'" + agent(agent) + attribute(3, "description", "text") + ">");
    pairs("instance_attributes", agent.replaceFirst("^\\S+", ""));
    pairs("meta_attributes", meta);
    pairs(
        "meta_attributes" + attribute(60, "score", "-1", "5"),
        maybe(5, "resource-stickiness", "0", "200"));
    operations();
    line("</primitive>");
  }

  void operations() {
    line("<operations>");
    for (String interval : List.of("10s", "1min")) {
      if (chance(interval.equals("10s") ? 70 : 8)) {
        line(
            "<op @ name='monitor' interval='"
                + interval
                + "'"
                + attribute(40, "timeout", "30")
                + attribute(5, "start-delay", "5s")
                + attribute(5, "enabled", "true", "false")
                + attribute(5, "role", "Started")
                + attribute(15, "on-fail", "restart", "stop", "block", "ignore", "standby", "fence")
                + ">");
        pairs("instance_attributes", maybe(5, "OCF_CHECK_LEVEL", "10"));
        line("</op>");
      }
    }
    if (chance(20)) {
      line("<op @ interval='0' timeout='90s' name='" + oneOf("start", "stop", "reload") + "'/>");
    }
    line("</operations>");
  }

  @Override
  public String toString() {
    return xml.toString();
  }
}

package dev.handoff.tools.simulate;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Random constraints in all forms that a spec can express. They form no cycle. */
final class ImportableConstraints {
  private final RandomXml xml;
  private final List<String> nodes;
  private final List<String> ends;
  private int rules;

  /** Creates the writer. The second character of an end is the number of its top-level resource. */
  ImportableConstraints(RandomXml xml, List<String> nodes, List<String> ends) {
    this.xml = xml;
    this.nodes = nodes;
    this.ends = ends;
  }

  void write() {
    for (int i = xml.below(5); i > 0; i--) {
      location();
    }
    boolean upwards = xml.chance(50);
    if (xml.chance(25)) {
      xml.line("<rsc_colocation @" + colocationOptions() + ">");
      sets(
          upwards,
          () ->
              xml.attribute(10, "score", "50", "-INFINITY")
                  + xml.attribute(15, "ordering", "group", "listed")
                  + role("role"));
      xml.line("</rsc_colocation>");
    } else {
      pairs(
          "<rsc_colocation @ with-rsc='%s' rsc='%s'%s/>",
          upwards, () -> colocationOptions() + role("rsc-role") + role("with-rsc-role"));
    }
    upwards = xml.chance(50);
    pairs(
        "<rsc_order @ first='%s' then='%s'%s/>",
        upwards, () -> orderOptions() + start("first-action") + start("then-action"));
    if (xml.chance(20)) {
      xml.line("<rsc_order @" + orderOptions() + ">");
      sets(
          upwards,
          () ->
              start("action")
                  + xml.attribute(10, "require-all", "true")
                  + xml.attribute(10, "kind", "Optional", "Mandatory"));
      xml.line("</rsc_order>");
    }
    withinGroup();
  }

  /** Repeats what a group already demands of its last two members. */
  private void withinGroup() {
    String last = xml.oneOf(ends);
    String before = last.replaceFirst("^(m.)0$", "$11");
    if (!before.equals(last) && ends.contains(before) && xml.chance(50)) {
      xml.line(
          xml.oneOf(
                  "<rsc_order @ first='%s' then='%s'/>",
                  "<rsc_colocation @ with-rsc='%s' rsc='%s' score='INFINITY'/>")
              .formatted(before, last));
    }
  }

  private String role(String name) {
    return xml.attribute(5, name, "Started");
  }

  private String start(String name) {
    return xml.attribute(15, name, "start");
  }

  private String colocationOptions() {
    return (xml.chance(70)
            ? xml.attribute(100, "score", "INFINITY", "+INFINITY", "0", "1", "10", "100", "500000")
            : xml.attribute(100, "score", "-INFINITY", "-1", "-100", "-500000"))
        + xml.attribute(8, "influence", "false", "true");
  }

  private String orderOptions() {
    return (xml.chance(20)
            ? xml.attribute(100, "score", "0", "50", "INFINITY")
            : xml.attribute(60, "kind", "Mandatory", "Optional"))
        + xml.attribute(12, "symmetrical", "false", "true");
  }

  private void pairs(String form, boolean upwards, Supplier<String> options) {
    for (int i = xml.below(4); i > 0; i--) {
      List<String> two = some(2, upwards);
      if (two.size() == 2) {
        xml.line(form.formatted(two.getFirst(), two.getLast(), options.get()));
      }
    }
  }

  /** Returns ends of different top-level resources, sorted. */
  private List<String> some(int max, boolean upwards) {
    Map<Character, String> byUnit = new TreeMap<>();
    for (int i = 0; i < max; i++) {
      String end = xml.oneOf(ends);
      byUnit.put(end.charAt(1), end);
    }
    List<String> sorted = List.copyOf(byUnit.values());
    return upwards ? sorted : sorted.reversed();
  }

  private void sets(boolean upwards, Supplier<String> options) {
    List<String> rest = some(6, upwards);
    while (!rest.isEmpty()) {
      int size = 1 + xml.below(rest.size());
      set(rest.subList(0, size), xml.attribute(50, "sequential", "true", "false") + options.get());
      rest = rest.subList(size, rest.size());
    }
  }

  private void set(List<String> members, String options) {
    xml.line("<resource_set @" + options + ">");
    members.forEach(member -> xml.line("<resource_ref id='" + member + "'/>"));
    xml.line("</resource_set>");
  }

  private String score(int percent) {
    String scores = "0 1 -1 10 50 100 101 -50 -100 200 300 1000 INFINITY -INFINITY 999999 -999999";
    return xml.attribute(percent, "score", scores.split(" ", -1));
  }

  private void location() {
    boolean ofSet = xml.chance(6);
    boolean byRule = xml.chance(40);
    xml.line(
        "<rsc_location @"
            + (ofSet ? "" : " rsc='" + xml.oneOf(ends) + "'" + role("role"))
            + (byRule ? "" : " node='" + xml.oneOf(nodes) + "'" + score(100))
            + ">");
    if (ofSet) {
      set(some(3, true), score(30));
    }
    for (int i = xml.chance(15) ? 2 : 1; byRule && i > 0; i--) {
      if (rules > 0 && xml.chance(10)) {
        xml.line("<rule id-ref='rule" + xml.below(rules) + "'/>");
      } else {
        rule("id='rule" + rules++ + "'" + score(100) + role("role"), 0);
      }
    }
    xml.line("</rsc_location>");
  }

  private void rule(String attributes, int depth) {
    xml.line("<rule " + attributes + xml.attribute(80, "boolean-op", "and", "or") + ">");
    for (int i = xml.below(3); i >= 0; i--) {
      if (depth < 2 && xml.chance(15)) {
        rule("@ score='0'", depth + 1);
      } else {
        xml.line(expression());
      }
    }
    xml.line("</rule>");
  }

  private String expression() {
    String operation = xml.oneOf("lt", "lte", "gt", "gte", "eq", "ne");
    String test = "<expression @ attribute='%s' operation='%s'%s/>";
    return switch (xml.below(6)) {
      case 0 ->
          test.formatted("#uname", xml.oneOf("eq", "ne"), " value='" + xml.oneOf(nodes) + "'");
      case 1 -> test.formatted(xml.oneOf("ping", "site"), xml.oneOf("defined", "not_defined"), "");
      case 2 ->
          test.formatted(
              "ping",
              operation,
              xml.attribute(100, "value", "1000", "200", "0")
                  + xml.attribute(75, "type", "number", "integer", "string", "version"));
      case 3 ->
          test.formatted(
              "site",
              operation,
              xml.attribute(100, "value", "a", "B") + xml.attribute(10, "value-source", "literal"));
      case 4 ->
          test.formatted(
              "load",
              operation,
              xml.attribute(100, "value", "-1", "0", "1", "1.5")
                  + xml.attribute(70, "type", "number", "integer"));
      default ->
          "<date_expression @ operation="
              + xml.oneOf(
                  "'lt'" + date("end"),
                  "'gt'" + date("start"),
                  "'in_range'" + date("end"),
                  "'in_range' end='2099-01-01 00:00:00 +01'" + date("start"),
                  "'in_range' start='2001-01-01 00:00:00Z'" + date("end"))
              + "/>";
    };
  }

  private String date(String name) {
    Instant date =
        RandomCib.NOW.plusSeconds(Long.parseLong(xml.oneOf("-1", "0", "1", "-3600", "3600")));
    return xml.attribute(
        100, name, date.toString(), date.plusSeconds(7200).toString().replace("Z", " +02:00"));
  }
}

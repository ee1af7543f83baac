package dev.handoff.tools.simulate;

import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One cluster in the words that each reader knows. Some seeds get ids that a spec does not allow,
 * parameters of groups, or the property names of another version of Pacemaker.
 *
 * @param imported may have the property names of Pacemaker 1 or 3
 * @param simulated may have those of Pacemaker 3
 * @param reference has those of Pacemaker 2.1, for crm_simulate
 */
record CibVariant(String imported, String simulated, String reference) {
  private static final String PROPERTIES = "<cluster_property_set id='cib-bootstrap-options'>\n";
  private static final String PAIR = "<nvpair id='%1$s' name='%1$s' value='%2$s'/>\n";

  /** The start of a group, the start of its first member, and that member's parameters if any. */
  private static final Pattern GROUP =
      Pattern.compile(
          "(?s)(<group id='(g[0-7])'>.*?)(<primitive [^>]*>\n)(<instance_attributes.*?</instance_attributes>\n)?");

  CibVariant(String cib) {
    this(cib, cib, cib);
  }

  /** Returns the random cluster of a seed. */
  static CibVariant of(long seed) {
    String cib = ImportableCib.of(seed);
    // Schema validation takes half of crm_simulate's time, so only the first seeds have it.
    return of(seed, seed < 200 ? cib : cib.replace("pacemaker-3.7", "none"));
  }

  /** Varies the cluster of a seed. It has its own random stream, so the cluster stays the same. */
  static CibVariant of(long seed, String cluster) {
    RandomXml random = new RandomXml(~seed);
    String cib = random.chance(5) ? withGroupParameters(cluster) : cluster;
    cib = random.chance(4) ? withOtherIds(cib, random) : cib;
    if (random.chance(3)) {
      return ofPacemaker3(cib);
    }
    String old = cib;
    if (random.chance(15)) {
      old = asProperty(old, "resource-stickiness", "default-resource-stickiness");
    }
    if (random.chance(50)) {
      old = asProperty(old, "is-managed", "is-managed-default");
    }
    return new CibVariant(old, cib, cib);
  }

  /** Returns the id in {@link ImportableCib} for a varied id, or for its name in the spec. */
  static String plain(String name) {
    return name.replaceFirst("^_|[.-]x+(-2)?$", "");
  }

  private static String withOtherIds(String cib, RandomXml random) {
    String result = cib;
    Matcher ids = Pattern.compile("<(?:primitive|group) id='([a-z]\\d+)'").matcher(cib);
    while (ids.find()) {
      result =
          result.replaceAll(
              "(?<=['-])" + ids.group(1) + "(?=['#_])",
              random.oneOf("$0", "$0.x", "_$0", "$0-" + "x".repeat(70)));
    }
    return result;
  }

  /** Moves the parameters of each first member to its group, or gives the group a new one. */
  private static String withGroupParameters(String cib) {
    String added =
        "<instance_attributes id='of$2'><nvpair id='port$2' name='port' value='81'/></instance_attributes>\n";
    // An eip that inherits an allocation is the same address again, which a spec refuses.
    Predicate<String> stays = set -> set.contains("allocation_id") && cib.contains("type='eip'");
    return GROUP
        .matcher(cib)
        .replaceAll(m ->
            m.group(4) == null ? "$1" + added + "$3" : stays.test(m.group(4)) ? "$0" : "$1$4$3");
  }

  private static CibVariant ofPacemaker3(String cib) {
    String reference =
        cib.replace(
            PROPERTIES,
            PROPERTIES
                + PAIR.formatted("stonith-timeout", "90s")
                + PAIR.formatted("stonith-max-attempts", "5")
                + PAIR.formatted("stop-orphan-actions", "true"));
    String renamed =
        reference
            .replace("'stonith-", "'fencing-")
            .replace("stop-orphan-actions", "cancel-removed-actions");
    return new CibVariant(renamed, renamed, reference);
  }

  /** Moves a resource default, if it is set, to the property that Pacemaker 1 has for it. */
  private static String asProperty(String cib, String meta, String property) {
    Matcher pair =
        Pattern.compile("<nvpair id='\\w+' name='" + meta + "' value='(\\w+)'/>\n")
            .matcher(cib)
            .region(cib.indexOf("<rsc_defaults>"), cib.indexOf("</rsc_defaults>"));
    return pair.find()
        ? cib.replace(pair.group(), "")
            .replace(PROPERTIES, PROPERTIES + PAIR.formatted(property, pair.group(1)))
        : cib;
  }
}

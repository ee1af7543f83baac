package dev.handoff.tools.simulate;

import dev.handoff.importer.cib.Element;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.model.Values;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks whether a recorded operation ran with the current parameters. Pacemaker stores their MD5
 * sum with each operation.
 */
final class Digests {

  private static final Set<String> LEFT_OUT =
      Set.of("id", "crm_feature_set", "op-digest", "on_node", "on_node_uuid", "pcmk_external_ip");

  private final Cib cib;

  Digests(Cib cib) {
    this.cib = cib;
  }

  /** The kind of change since an operation. */
  enum Change {
    NONE,
    /** The change requires a restart. */
    RESTART,
    /** A schedule change, or one that the agent may be able to apply while running. */
    OTHER,
    /** The operation carries no digest. */
    UNKNOWN
  }

  Change since(CibResource resource, Element entry)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    Entry.Operation op = resource.operation(resource.key(entry));
    Settings extra = op == null ? Settings.NONE : op.parameters();
    Map<String, String> parameters = resource.primitive().parameters().withDefaults(extra).values();
    parameters.keySet().removeIf(n -> LEFT_OUT.contains(n) || n.startsWith("CRM_meta_"));
    boolean recurring = Numbers.read(entry.settings(), "interval", 0) > 0;
    if (recurring) {
      // The digest of a recurring operation covers its timeout.
      Setting timeout = cib.settings(op).get("timeout");
      long millis = timeout == null ? 20_000 : Values.parseInterval("timeout", timeout).toMillis();
      parameters.put("CRM_meta_timeout", Long.toString(millis));
    }
    String restart = entry.get("op-restart-digest");
    if (restart != null && !restart.equals(digest(forced(parameters, entry)))) {
      return Change.RESTART;
    }
    String recorded = entry.get("op-digest");
    if (recorded == null) {
      return Change.UNKNOWN;
    }
    if (recorded.equals(digest(parameters))) {
      return Change.NONE;
    }
    return !recurring && !extra.isEmpty() ? Change.RESTART : Change.OTHER;
  }

  private static Map<String, String> forced(Map<String, String> parameters, Element entry) {
    String list = entry.get("op-force-restart");
    if (list == null) {
      return parameters;
    }
    List<String> names = Arrays.asList(list.strip().split(" +", -1));
    Map<String, String> forced = new TreeMap<>(parameters);
    forced.keySet().retainAll(names);
    return forced;
  }

  private static String digest(Map<String, String> parameters) throws UnsupportedFeatureException {
    StringBuilder xml = new StringBuilder(" <parameters");
    for (Map.Entry<String, String> parameter : parameters.entrySet()) {
      xml.append(' ').append(parameter.getKey()).append("=\"");
      escape(parameter.getValue(), xml);
      xml.append('"');
    }
    byte[] document = xml.append("/>\n").toString().getBytes(StandardCharsets.UTF_8);
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(document));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("MD5 is not available", e);
    }
  }

  private static void escape(String value, StringBuilder into) throws UnsupportedFeatureException {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '<' -> into.append("&lt;");
        case '>' -> into.append("&gt;");
        case '"' -> into.append("&quot;");
        case '\'' -> into.append("&apos;");
        case '&' -> into.append("&amp;");
        case '\t' -> into.append("    ");
        case '\n' -> into.append("\\n");
        case '\r' -> into.append("\\r");
        default -> {
          if (c > '~') {
            throw new UnsupportedFeatureException("a non-ASCII resource parameter: " + value);
          }
          into.append(c < ' ' ? "\\%03o".formatted((int) c) : String.valueOf(c));
        }
      }
    }
  }
}

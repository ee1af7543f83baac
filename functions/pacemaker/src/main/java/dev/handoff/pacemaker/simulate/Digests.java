package dev.handoff.pacemaker.simulate;

import dev.handoff.pacemaker.cib.Element;
import dev.handoff.pacemaker.cib.InvalidCib;
import dev.handoff.pacemaker.cib.Values;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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

  Change since(Resource resource, Element entry) throws InvalidCib, UnsupportedCib {
    Map<String, String> parameters = new TreeMap<>(resource.parameters());
    Element op = OnFail.configured(resource, key(resource, entry));
    Map<String, String> extra = new HashMap<>();
    cib.attributes().collect(op, "instance_attributes", false, extra);
    extra.forEach(parameters::putIfAbsent);
    parameters.keySet().removeIf(n -> LEFT_OUT.contains(n) || n.startsWith("CRM_meta_"));
    boolean recurring = Values.integer("interval", entry.get("interval"), 0) > 0;
    if (recurring) {
      parameters.put("CRM_meta_timeout", timeout(op));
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

  private static String key(Resource resource, Element entry) throws InvalidCib {
    long interval = Values.integer("interval", entry.get("interval"), 0);
    return "%s_%s_%d".formatted(resource.id(), entry.get("operation", ""), interval);
  }

  /** The digest of a recurring operation covers its timeout. */
  private String timeout(@Nullable Element op) throws InvalidCib, UnsupportedCib {
    Map<String, String> meta = new HashMap<>();
    if (op != null) {
      meta.putAll(op.attributes());
      cib.attributes().collect(op, "meta_attributes", false, meta);
    }
    cib.attributes().collect(cib.section("op_defaults"), "meta_attributes", false, meta);
    String value = meta.getOrDefault("timeout", "20s");
    return String.valueOf(Values.interval("timeout", value).toMillis());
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

  private static String digest(Map<String, String> parameters) throws UnsupportedCib {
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

  private static void escape(String value, StringBuilder into) throws UnsupportedCib {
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
            throw new UnsupportedCib("a non-ASCII resource parameter: " + value);
          }
          into.append(c < ' ' ? "\\%03o".formatted((int) c) : String.valueOf(c));
        }
      }
    }
  }
}

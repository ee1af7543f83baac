package dev.handoff.ui.dashboard;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The query parameters of a URL. */
record Query(Map<String, String> values) {

  Query {
    values = Map.copyOf(values);
  }

  /** Parses the query. The last value of a repeated name wins. */
  static Query parse(URI uri) {
    Map<String, String> values = new HashMap<>();
    String raw = uri.getRawQuery();
    for (String part : raw == null ? new String[0] : raw.split("&", -1)) {
      int equals = part.indexOf('=');
      if (equals > 0) {
        values.put(urlDecode(part.substring(0, equals)), urlDecode(part.substring(equals + 1)));
      }
    }
    return new Query(values);
  }

  private static String urlDecode(String text) {
    // Decode without error handling, because the URI parser has already rejected invalid escapes.
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }

  @Nullable String get(String name) {
    return values.get(name);
  }
}

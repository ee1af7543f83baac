package dev.handoff.ui.dashboard;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The dashboard's static files. Only those listed here are served. */
final class Assets {

  private static final String HTML = "text/html; charset=utf-8";
  private static final String SCRIPT = "text/javascript; charset=utf-8";

  private static final Map<String, String> CONTENT_TYPES =
      Map.ofEntries(
          Map.entry("index.html", HTML),
          Map.entry("list.html", HTML),
          Map.entry("list.js", SCRIPT),
          Map.entry("page.css", "text/css; charset=utf-8"),
          Map.entry("icon.svg", "image/svg+xml"),
          Map.entry("page.js", SCRIPT),
          Map.entry("feed.js", SCRIPT),
          Map.entry("picture.js", SCRIPT),
          Map.entry("traces.js", SCRIPT),
          Map.entry("timeline.js", SCRIPT),
          Map.entry("panel.js", SCRIPT),
          Map.entry("tables.js", SCRIPT),
          Map.entry("journal.js", SCRIPT),
          Map.entry("liveness.js", SCRIPT),
          Map.entry("labels.js", SCRIPT),
          Map.entry("words.js", SCRIPT),
          Map.entry("format.js", SCRIPT),
          Map.entry("dom.js", SCRIPT));

  private Assets() {}

  /**
   * Returns the HTTP response for a static file, or a 404 response if the file is not listed. The
   * empty path means {@code index.html}.
   */
  static DashboardResponse responseFor(String path) throws IOException {
    String name = path.isEmpty() ? "index.html" : path;
    String type = CONTENT_TYPES.get(name);
    if (type == null) {
      return DashboardResponse.text(404, "not found");
    }
    try (InputStream in = Assets.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException(name + " was not packaged with the page");
      }
      return new DashboardResponse(200, type, readUtf8(in), Map.of());
    }
  }

  private static String readUtf8(InputStream in) throws IOException {
    return new String(in.readAllBytes(), StandardCharsets.UTF_8);
  }
}

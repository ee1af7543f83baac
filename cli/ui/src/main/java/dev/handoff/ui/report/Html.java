package dev.handoff.ui.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** An HTML builder that escapes all text. */
public final class Html {

  private final StringBuilder out = new StringBuilder();

  /** Begins a page that needs no script, no other file and no network. */
  public static Html page(String title) {
    return new Html()
        .raw(
            """
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <meta name="color-scheme" content="light dark">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            """)
        .element("title", title)
        .raw("<style>\n")
        .raw(style())
        .raw("</style>\n</head>\n<body>\n<main>\n");
  }

  /** Ends a page that {@link #page} began, and returns all of it. */
  public String endPage() {
    return raw("</main>\n</body>\n</html>\n").toString();
  }

  private static String style() {
    try (InputStream in =
        Objects.requireNonNull(
            Html.class.getResourceAsStream("report.css"), "report.css was not packaged")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("report.css could not be read", e);
    }
  }

  /** Appends trusted markup. */
  public Html raw(String markup) {
    out.append(markup);
    return this;
  }

  /** Appends a text-only element. */
  public Html element(String name, String text) {
    return raw("<" + name + ">").text(text).raw("</" + name + ">\n");
  }

  /** Appends escaped text. */
  public Html text(String text) {
    out.append(escaped(text));
    return this;
  }

  /** Appends a table of text cells. */
  public Html table(List<String> head, List<List<String>> rows) {
    raw("<table>\n<thead><tr>");
    head.forEach(cell -> raw("<th scope=\"col\">").text(cell).raw("</th>"));
    raw("</tr></thead>\n<tbody>\n");
    for (List<String> row : rows) {
      raw("<tr>");
      row.forEach(cell -> raw("<td>").text(cell).raw("</td>"));
      raw("</tr>\n");
    }
    return raw("</tbody>\n</table>\n");
  }

  /** Appends a name-value table. */
  public Html facts(List<List<String>> pairs) {
    raw("<table class=\"facts\">\n<tbody>\n");
    for (List<String> pair : pairs) {
      raw("<tr><th scope=\"row\">").text(pair.getFirst()).raw("</th>");
      raw("<td>").text(pair.getLast()).raw("</td></tr>\n");
    }
    return raw("</tbody>\n</table>\n");
  }

  /** Escapes text for elements and quoted attributes. */
  static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }

  @Override
  public String toString() {
    return out.toString();
  }
}

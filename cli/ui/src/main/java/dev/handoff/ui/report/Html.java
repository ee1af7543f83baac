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

  /** Starts a self-contained HTML page, which needs no scripts, other files or network access. */
  public static Html startPage(String title) {
    return new Html()
        .appendRaw(
            """
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <meta name="color-scheme" content="light dark">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            """)
        .appendElement("title", title)
        .appendRaw("<style>\n")
        .appendRaw(readStylesheet())
        .appendRaw("</style>\n</head>\n<body>\n<main>\n");
  }

  /** Ends a page that {@link #startPage} started, and returns its complete HTML. */
  public String endPage() {
    return appendRaw("</main>\n</body>\n</html>\n").toString();
  }

  private static String readStylesheet() {
    try (InputStream in =
        Objects.requireNonNull(
            Html.class.getResourceAsStream("report.css"), "report.css was not packaged")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("report.css could not be read", e);
    }
  }

  /** Appends trusted markup without escaping it. */
  public Html appendRaw(String markup) {
    out.append(markup);
    return this;
  }

  /** Appends a text-only element. */
  public Html appendElement(String name, String text) {
    return appendRaw("<" + name + ">").appendText(text).appendRaw("</" + name + ">\n");
  }

  /** Appends escaped text. */
  public Html appendText(String text) {
    out.append(escape(text));
    return this;
  }

  /** Appends a table of text cells. */
  public Html appendTable(List<String> headers, List<List<String>> rows) {
    return appendRaw("<table>\n").appendRows(headers, rows);
  }

  /**
   * Appends a table whose last column holds a sentence. The other cells stay on one line, and a
   * phone shows the sentence below them.
   */
  Html appendEventTable(List<String> headers, List<List<String>> rows) {
    return appendRaw("<table class=\"events\">\n").appendRows(headers, rows);
  }

  /** Appends the content and the end of a table. */
  private Html appendRows(List<String> headers, List<List<String>> rows) {
    appendRaw("<thead><tr>");
    headers.forEach(cell -> appendRaw("<th scope=\"col\">").appendText(cell).appendRaw("</th>"));
    appendRaw("</tr></thead>\n<tbody>\n");
    for (List<String> row : rows) {
      appendRaw("<tr>");
      row.forEach(cell -> appendRaw("<td>").appendText(cell).appendRaw("</td>"));
      appendRaw("</tr>\n");
    }
    return appendRaw("</tbody>\n</table>\n");
  }

  /** Appends a name-value table. */
  public Html appendNameValueTable(List<List<String>> pairs) {
    appendRaw("<table class=\"facts\">\n<tbody>\n");
    for (List<String> pair : pairs) {
      appendRaw("<tr><th scope=\"row\">").appendText(pair.getFirst()).appendRaw("</th>");
      appendRaw("<td>").appendText(pair.getLast()).appendRaw("</td></tr>\n");
    }
    return appendRaw("</tbody>\n</table>\n");
  }

  /** Returns the name of an HTML file, with only characters that are safe in any file system. */
  static String toFileName(String name) {
    return name.replaceAll("[^A-Za-z0-9_-]", "_") + ".html";
  }

  /** Escapes text for elements and quoted attributes. */
  static String escape(String text) {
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

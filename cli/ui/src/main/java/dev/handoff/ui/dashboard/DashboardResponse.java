package dev.handoff.ui.dashboard;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * An HTTP response.
 *
 * @param headers the headers to send in addition to those that every response has
 */
record DashboardResponse(int status, String contentType, String body, Map<String, String> headers) {

  static DashboardResponse text(int status, String text) {
    return new DashboardResponse(status, "text/plain; charset=utf-8", text, Map.of());
  }

  static DashboardResponse json(String json) {
    return new DashboardResponse(200, "application/json", json, Map.of());
  }

  /**
   * Returns a response that downloads an HTML file. Its content security policy allows inline
   * styles, but no scripts.
   */
  static DashboardResponse htmlDownload(String html, String fileName) {
    return new DashboardResponse(
        200,
        "text/html; charset=utf-8",
        html,
        Map.of(
            "Content-Disposition",
            "attachment; filename=\"" + fileName + "\"",
            "Content-Security-Policy",
            "default-src 'none'; style-src 'unsafe-inline'"));
  }

  void send(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", contentType);
    headers.forEach(exchange.getResponseHeaders()::set);
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, -1);
      return;
    }
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
  }
}

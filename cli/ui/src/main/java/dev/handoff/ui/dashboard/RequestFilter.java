package dev.handoff.ui.dashboard;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a request comes from the dashboard itself. Another site can make a browser call this
 * machine, even under the site's own name (DNS rebinding). Host or Origin then has that name.
 */
final class RequestFilter {

  /** These names bypass DNS, so they cannot be rebound. */
  private static final Pattern LOOPBACK_HOST =
      Pattern.compile("(127\\.0\\.0\\.1|localhost|\\[::1])(:[0-9]{1,5})?");

  private static final Set<String> ALLOWED_FETCH_SITES = Set.of("same-origin", "none");

  private RequestFilter() {}

  /**
   * The checked parts of a request. A missing header is null.
   *
   * @param origin missing for a typed URL
   * @param site Sec-Fetch-Site; missing outside browsers
   * @param mode Sec-Fetch-Mode
   */
  record Request(
      String method,
      @Nullable String host,
      @Nullable String origin,
      @Nullable String site,
      @Nullable String mode) {}

  /** Returns the reason to reject the request, if any. */
  static Optional<String> rejectionReason(Request request) {
    if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
      return Optional.of("this page is read-only");
    }
    String host = request.host();
    if (host == null || !LOOPBACK_HOST.matcher(host).matches()) {
      return Optional.of("invalid host; use 127.0.0.1 or localhost");
    }
    if (request.origin() != null && !request.origin().equals("http://" + host)) {
      return Optional.of("another page may not read this one");
    }
    // Links from any site are allowed. The page cannot be framed.
    boolean isNavigation = "navigate".equals(request.mode());
    if (request.site() != null && !ALLOWED_FETCH_SITES.contains(request.site()) && !isNavigation) {
      return Optional.of("another site may not read this page");
    }
    return Optional.empty();
  }
}

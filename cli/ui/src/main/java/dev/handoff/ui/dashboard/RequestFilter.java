package dev.handoff.ui.dashboard;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a request comes from the dashboard itself. Another website can make a browser call
 * this machine, even under the website's own host name (DNS rebinding). These requests are
 * recognized by the foreign name in their Host or Origin header.
 */
final class RequestFilter {

  /**
   * Matches the allowed values of the Host header. These names bypass DNS, so DNS rebinding cannot
   * use them.
   */
  private static final Pattern LOOPBACK_HOST =
      Pattern.compile("(127\\.0\\.0\\.1|localhost|\\[::1])(:[0-9]{1,5})?");

  private static final Set<String> ALLOWED_FETCH_SITES = Set.of("same-origin", "none");

  private RequestFilter() {}

  /**
   * The parts of a request that the filter checks. A missing header is null.
   *
   * @param origin the Origin header, which is missing if the user typed the URL
   * @param site the Sec-Fetch-Site header, which only browsers send
   * @param mode the Sec-Fetch-Mode header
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
    // Allow navigation from any site, so that links to the dashboard work. This is safe because the
    // content security policy forbids showing the page in a frame.
    boolean isNavigation = "navigate".equals(request.mode());
    if (request.site() != null && !ALLOWED_FETCH_SITES.contains(request.site()) && !isNavigation) {
      return Optional.of("another site may not read this page");
    }
    return Optional.empty();
  }
}

package dev.handoff.ui.status;

import dev.handoff.events.text.FailCounts;
import dev.handoff.ui.status.ClusterView.ServiceView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Renders failure counts, with one line for each service on each node. */
public final class FailcountText {

  private FailcountText() {}

  /** Returns one line with the failure count for each given service, without line terminators. */
  public static List<String> renderLines(List<ServiceView> services) {
    return services.stream().map(FailcountText::describeFailCount).toList();
  }

  private static String describeFailCount(ServiceView service) {
    String line =
        "%s on %s: %s"
            .formatted(
                service.name(),
                service.node(),
                FailCounts.describeCount(service.failCount(), service.threshold().value()));
    Instant last = service.lastFailure();
    if (service.failCount() == 0 || last == null) {
      return line;
    }
    String detail = service.lastDetail() == null ? "" : " (" + service.lastDetail() + ")";
    Instant expires = service.expires();
    String end =
        expires == null
            ? "until 'handoff cleanup %s %s'".formatted(service.name(), service.node())
            : "until " + truncateToSeconds(expires);
    return line + ", last at " + truncateToSeconds(last) + detail + "; counts " + end;
  }

  private static Instant truncateToSeconds(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS);
  }
}

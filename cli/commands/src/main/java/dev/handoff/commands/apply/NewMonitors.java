package dev.handoff.commands.apply;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checks that a spec adds or changes. A node confirms a spec before it has run them, and says
 * more only if one fails. So they have passed if no failure is reported in time.
 *
 * @param services the names of the services that have such a check
 * @param reportedWithin how long after its confirmation a node has reported a failure of one
 */
record NewMonitors(Set<String> services, Duration reportedWithin) {

  static final NewMonitors NONE = new NewMonitors(Set.of(), Duration.ZERO);

  /**
   * Compares two specs.
   *
   * @param live null: there is none, or it is not known
   */
  static NewMonitors between(@Nullable ClusterSpec live, ClusterSpec next) {
    Set<String> names = new HashSet<>();
    Duration longest = Duration.ZERO;
    for (Service service : servicesOf(next).toList()) {
      List<Monitor.Check> known = checksOf(service.name(), live);
      for (Monitor monitor : service.monitors()) {
        if (!(monitor.check() instanceof Monitor.Check.Own) && !known.contains(monitor.check())) {
          names.add(service.name());
          Duration needed = monitor.delay().plus(monitor.timeout()).plus(next.beat().interval());
          longest = needed.compareTo(longest) > 0 ? needed : longest;
        }
      }
    }
    return new NewMonitors(Set.copyOf(names), longest);
  }

  private static List<Monitor.Check> checksOf(String name, @Nullable ClusterSpec spec) {
    return (spec == null ? Stream.<Service>empty() : servicesOf(spec))
        .filter(service -> service.name().equals(name))
        .flatMap(service -> service.monitors().stream().map(Monitor::check))
        .toList();
  }

  private static Stream<Service> servicesOf(ClusterSpec spec) {
    return spec.groups().stream().flatMap(group -> group.services().stream());
  }
}

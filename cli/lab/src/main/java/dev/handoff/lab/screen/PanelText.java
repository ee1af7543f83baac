package dev.handoff.lab.screen;

import dev.handoff.controller.serving.ServiceStatus;
import dev.handoff.events.ResourceReport.State;
import dev.handoff.events.text.FailCounts;
import dev.handoff.events.text.Kebab;
import dev.handoff.events.text.TimeText;
import dev.handoff.ui.status.ClusterHealth;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.AddressView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import dev.handoff.ui.text.AnsiColors;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats the lab's status panel, with one line for each node, group and address, in the order of
 * the spec. The number of lines does not depend on the cluster's health.
 */
public final class PanelText {

  private PanelText() {}

  public static List<String> formatLines(ClusterView view, AnsiColors colors) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "cluster "
            + view.cluster()
            + ": "
            + ClusterHealth.of(view).level()
            + (view.maintenance()
                ? "  maintenance "
                    + TimeText.describeExpiry(view.at(), view.maintenanceUntil(), "maintenance off")
                : "")
            + (view.hold() == null ? "" : colors.red("  ON HOLD: ") + view.hold().message()));
    for (NodeView node : view.nodes()) {
      lines.add(
          "  node %-14s %s"
              .formatted(
                  node.name(),
                  describeNodeState(node, colors) + describeServicesOnNode(view, node)));
    }
    for (GroupView group : view.groups()) {
      lines.add(
          "  group %-13s %s"
              .formatted(
                  group.name(),
                  describeAvailability(group.availability(), colors)
                      + (group.detail() == null ? "" : "; " + group.detail())));
    }
    for (AddressView address : view.addresses()) {
      String urlSuffix = address.url() == null ? "" : "  " + address.url();
      lines.add("  address %-11s %s%s".formatted(address.name(), address.place(), urlSuffix));
    }
    return lines;
  }

  private static String describeAvailability(ServiceStatus service, AnsiColors colors) {
    String text = service.describe();
    return switch (service.state()) {
      case SERVED -> colors.green(text);
      case FALLBACK, UNKNOWN -> colors.yellow(text);
      case NOT_SERVED ->
          service.outage() == ServiceStatus.Outage.INTENDED ? text : colors.red(text);
    };
  }

  private static String describeNodeState(NodeView node, AnsiColors colors) {
    String presence =
        switch (node.presence()) {
          case ONLINE -> "up";
          case OVERDUE -> "no recent heartbeat";
          case UNREACHABLE -> colors.red("UNREACHABLE");
          case SHUT_DOWN -> "shut down";
          case NEVER_SEEN -> "never seen";
        };
    return node.standby() ? presence + ", standby" : presence;
  }

  private static String describeServicesOnNode(ClusterView view, NodeView node) {
    return view.groups().stream()
        .flatMap(group -> group.services().stream())
        .filter(service -> service.node().equals(node.name()))
        .filter(service -> service.state() != State.STOPPED || service.failCount() > 0)
        .map(service ->
            "; " + service.name() + " " + Kebab.of(service.state()) + describeFailCount(service))
        .collect(Collectors.joining());
  }

  private static String describeFailCount(ServiceView service) {
    return service.failCount() == 0
        ? ""
        : " ("
            + FailCounts.describeFailures(service.failCount(), service.threshold().value())
            + ")";
  }
}

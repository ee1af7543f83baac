package dev.handoff.ui.status;

import dev.handoff.controller.liveness.Evidence;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.NodeChannel.NodeReading;
import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.record.Deletion;
import dev.handoff.controller.record.FailureExpiry;
import dev.handoff.controller.record.Incidents;
import dev.handoff.controller.record.NodeRecord;
import dev.handoff.controller.record.Phase;
import dev.handoff.controller.record.PinnedGroups;
import dev.handoff.controller.record.PoolMember;
import dev.handoff.controller.record.RequiredResources;
import dev.handoff.controller.record.RuntimeConstraint;
import dev.handoff.controller.selection.PlacementPreview;
import dev.handoff.controller.serving.Serving;
import dev.handoff.controller.serving.Takeover;
import dev.handoff.controller.warning.Conditions;
import dev.handoff.controller.warning.OpenAlert;
import dev.handoff.events.Beat;
import dev.handoff.events.ClusterEvent;
import dev.handoff.events.ResourceReport;
import dev.handoff.events.Warning;
import dev.handoff.events.WarningDefinition.Trait;
import dev.handoff.events.WarningKind;
import dev.handoff.events.link.LinkReport;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import dev.handoff.events.text.Durations;
import dev.handoff.events.text.Kebab;
import dev.handoff.ui.status.ClusterView.AddressView;
import dev.handoff.ui.status.ClusterView.ConstraintView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.HoldView;
import dev.handoff.ui.status.ClusterView.IncidentView;
import dev.handoff.ui.status.ClusterView.IneligibleNode;
import dev.handoff.ui.status.ClusterView.MemberState;
import dev.handoff.ui.status.ClusterView.MemberView;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import java.lang.module.ModuleDescriptor.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a view from the controller's record and the nodes' reports. */
final class ClusterViewBuilder {

  private final ClusterRecord record;
  private final Map<String, NodeReading> readings;
  private final Instant now;
  private final PlacementPreview preview;
  private final Serving serving;

  /**
   * Creates a builder.
   *
   * @param readings of each node, by name
   * @param now the controller's clock
   */
  ClusterViewBuilder(
      ClusterRecord record,
      Map<String, NodeReading> readings,
      Map<String, Place> places,
      Instant now) {
    this.serving = new Serving(record, readings, places, now);
    this.record = record;
    this.readings = Map.copyOf(readings);
    this.now = now;
    this.preview =
        PlacementPreview.of(new Evidence(record, readings, Map.of(), Duration.ZERO, now));
  }

  /**
   * Builds the view.
   *
   * @param urls where addresses are served, by name; empty outside of the lab
   */
  ClusterView view(List<Located> located, Map<String, String> urls) {
    Deletion deletion = record.deletion();
    return new ClusterView(
        record.spec().cluster(),
        now,
        OpenAlert.listOf(record),
        record.maintenance(),
        HoldView.of(record.hold()),
        deletion == null ? null : deletion.policy(),
        record.spec().nodes().stream().map(this::node).toList(),
        record.spec().groups().stream().map(this::group).toList(),
        located.stream().map(each -> address(each, urls)).toList(),
        record.spec().constraints().stream().map(SpecSummary::describe).toList(),
        record.constraints().stream()
            // A pinned group stays until the next evaluation has asked the cloud again.
            .filter(c ->
                c.kind() == RuntimeConstraint.Kind.PINNED
                    ? PinnedGroups.isOnItsNode(record, c)
                    : !c.isOver(now))
            .map(constraint ->
                new ConstraintView(
                    constraint.group(),
                    constraint.node(),
                    constraint.kind(),
                    constraint.until(),
                    constraint.undo()))
            .toList(),
        record.incidents().stream()
            .filter(incident -> incident.isOpen() && !Incidents.isReminder(incident))
            .map(i -> new IncidentView(i.about(), i.id(), i.since(), i.times()))
            .toList(),
        Stream.concat(
                missingGroups(),
                Conditions.of(preview).stream()
                    .filter(warning -> warning.kind().has(Trait.LISTED_IN_STATUS)))
            .toList(),
        record.maintenanceUntil());
  }

  /**
   * A group that is being renamed may be in no line of the status, because nothing of it is left.
   */
  private Stream<Warning> missingGroups() {
    return record.appliedSpec().groups().stream()
        .map(GroupSpec::name)
        .filter(name -> record.spec().group(name).isEmpty())
        .flatMap(name ->
            record.awaitsSecondStep(name).stream()
                .map(why -> Warning.of(WarningKind.GROUP_DOWN, name, null, null, why)));
  }

  private NodeView node(NodeSpec node) {
    NodeRecord known = record.node(node.name());
    Map<String, String> attributes = new TreeMap<>(node.attributes());
    if (isPresent(node.name())) {
      beat(node.name()).ifPresent(beat -> attributes.putAll(beat.attributes()));
    }
    Map<String, Probe.Primary.Result> follows = new TreeMap<>();
    for (Probe probe : record.spec().probes()) {
      if (probe instanceof Probe.Primary primary && attributes.containsKey(primary.name())) {
        follows.put(primary.group(), Probe.Primary.Result.of(attributes.remove(primary.name())));
      }
    }
    if (serving.isOverdue(node.name())) {
      return new NodeView(
          node.name(),
          NodeState.OVERDUE,
          known.standby(),
          attributes,
          follows,
          beat(node.name()).map(Beat::sent).orElse(null),
          null,
          member(node.name()),
          oldBeacon(node.name()));
    }
    return new NodeView(
        node.name(),
        NodeState.of(known.presence()),
        known.standby(),
        attributes,
        follows,
        null,
        link(node.name()),
        member(node.name()),
        oldBeacon(node.name()));
  }

  private @Nullable MemberView member(String node) {
    PoolMember member = record.members().get(node);
    if (member == null) {
      return null;
    }
    if (member.notice() != null) {
      return new MemberView(MemberState.DRAINING, member.notice().describe("it"));
    }
    if (member.awaitsLaunchHook()) {
      return new MemberView(
          MemberState.JOINING,
          member.upSince() == null
              ? "its launch hook waits until it can take over"
              : "its launch hook waits until it has been up for a minute");
    }
    return member.predecessor() == null
        ? null
        : new MemberView(MemberState.IN_SERVICE, "has replaced " + member.predecessor());
  }

  private @Nullable String oldBeacon(String node) {
    String beacon = beat(node).map(beat -> beat.beacon().version()).orElse(null);
    String controller = record.observations().controllerVersion();
    try {
      return beacon != null
              && controller != null
              && Version.parse(beacon).compareTo(Version.parse(controller)) < 0
          ? beacon
          : null;
    } catch (IllegalArgumentException _) {
      return null; // A node can write any text.
    }
  }

  private @Nullable Map<String, LinkReport.State> link(String node) {
    LinkReport report = beat(node).map(Beat::link).orElse(null);
    return report == null || !isPresent(node) || record.spec().nodes().size() < 2
        ? null
        : record.spec().nodes().stream()
            .map(NodeSpec::name)
            .filter(peer -> !peer.equals(node))
            .collect(Collectors.toMap(peer -> peer, report::state));
  }

  private boolean isPresent(String node) {
    return record.node(node).presence() == NodeRecord.Presence.ONLINE && !serving.isOverdue(node);
  }

  private Optional<Beat> beat(String node) {
    return readings.get(node) instanceof NodeReading.Heard heard
        ? Optional.of(heard.beat())
        : Optional.empty();
  }

  private GroupView group(GroupSpec group) {
    Assignment assignment = record.group(group.name());
    List<ServiceView> services = new ArrayList<>();
    for (Service service : group.services()) {
      for (NodeSpec node : record.spec().nodes()) {
        services.add(service(group, service, node));
      }
    }
    Takeover takeover = serving.takeover(group);
    return new GroupView(
        group.name(),
        GroupState.of(assignment),
        assignment.owner(),
        assignment.epoch(),
        detail(group, assignment),
        Stream.of(reasons(assignment), awaitedInspections(assignment), awaitedRestarts(group))
            .flatMap(lines -> lines)
            .toList(),
        group.resources().stream().map(Resource::name).toList(),
        services,
        group.managed(),
        takeover.candidates(),
        takeover.lastResort(),
        takeover.barred().stream()
            .map(bar -> new IneligibleNode(bar.node(), bar.why(), bar.remedies()))
            .toList(),
        serving.unready(group),
        serving.of(group),
        HoldView.of(assignment.hold()));
  }

  private Stream<String> others(Assignment assignment) {
    return record.spec().nodes().stream()
        .map(NodeSpec::name)
        .filter(node -> !node.equals(assignment.owner()));
  }

  private @Nullable String detail(GroupSpec group, Assignment assignment) {
    if (assignment.hold() != null) {
      return assignment.hold().describe(group.name(), now);
    }
    return switch (assignment.phase()) {
      case Phase.Stopped stopped when stopped.reasons().isEmpty() -> null;
      case Phase.Stopped _ ->
          assignment.epoch() == 0 ? "waits for its first start" : "no node may run it";
      case Phase.PartiallyActive _ -> running(group, assignment);
      case Phase.Settled _ -> null;
      case Phase.Releasing releasing ->
          "waits for "
              + String.join(", ", assignment.otherHolders())
              + " to release it: "
              + releasing.handover().cause().describe();
      case Phase.Waiting waiting ->
          "starts after " + waiting.first() + ": " + waiting.handover().cause().describe();
      case Phase.Moving moving when moving.moved() != null ->
          "waits until %s must have stopped: %s"
              .formatted(
                  String.join(", ", assignment.otherHolders()),
                  moving.handover().cause().describe());
      case Phase.Moving moving -> "moving addresses: " + moving.handover().cause().describe();
      case Phase.Starting starting ->
          "starting services: " + starting.handover().cause().describe();
    };
  }

  /** Describes which resources run and which do not. */
  private static String running(GroupSpec group, Assignment assignment) {
    List<String> off = assignment.inactive();
    String rest =
        group.resources().stream()
            .map(Resource::name)
            .filter(resource -> !off.contains(resource))
            .collect(Collectors.joining(", "));
    List<String> blocked = RequiredResources.leftRunning(group, off);
    List<String> stopped = off.stream().filter(name -> !blocked.contains(name)).toList();
    boolean wanted = RequiredResources.areStoppedBySpec(group, off);
    return "%s there, %s: %s"
        .formatted(
            rest,
            ClusterEvent.GroupPartiallyActive.describe(stopped, blocked),
            wanted ? "target-role" : "no node may run all of it");
  }

  private static Stream<String> reasons(Assignment assignment) {
    return switch (assignment.phase()) {
      case Phase.Stopped stopped -> stopped.reasons().stream();
      case Phase.PartiallyActive partial -> partial.reasons().stream();
      case Phase.Settled _, Phase.Releasing _, Phase.Waiting _, Phase.Moving _, Phase.Starting _ ->
          Stream.empty();
    };
  }

  /** Says when the nodes will restart the services that are left running after a failure. */
  private Stream<String> awaitedRestarts(GroupSpec group) {
    return group.services().stream()
        .map(Service::name)
        .filter(
            service -> !record.maintenance() && group.managed() && group.options(service).managed())
        .flatMap(service ->
            record.spec().nodes().stream()
                .map(NodeSpec::name)
                .filter(this::isPresent)
                .flatMap(node -> awaitedRestart(group, service, node).stream()));
  }

  private Optional<String> awaitedRestart(GroupSpec group, String service, String node) {
    return beat(node)
        .flatMap(beat -> beat.restartIn(service))
        .map(wait ->
            "%s fails its monitor on %s: next restart in about %s, or after the fix with 'handoff cleanup %s %s'"
                .formatted(
                    service,
                    node,
                    Durations.format(Duration.ofSeconds(wait.plusMillis(999).toSeconds())),
                    group.name(),
                    node));
  }

  /** Explains why a newly added service has not started. */
  private Stream<String> awaitedInspections(Assignment assignment) {
    return assignment.awaitingInspection().stream()
        .flatMap(service -> others(assignment).flatMap(node -> awaitedInspections(service, node)));
  }

  private Stream<String> awaitedInspections(String service, String node) {
    Optional<ResourceReport.State> reported =
        beat(node).flatMap(beat -> beat.resource(service)).map(ResourceReport::state);
    boolean isKnown = reported.filter(state -> state != ResourceReport.State.UNKNOWN).isPresent();
    if (!isKnown && isPresent(node)) {
      return Stream.of(
          "%s waits: %s has not reported yet whether it runs there".formatted(service, node));
    }
    return reported.filter(state -> isKnown && state != ResourceReport.State.STOPPED).stream()
        .map(state -> "%s waits: it is %s on %s".formatted(service, Kebab.of(state), node));
  }

  private ServiceView service(GroupSpec group, Service service, NodeSpec node) {
    Meta meta = group.options(service.name()).meta();
    var failures = record.node(node.name()).failures(service.name());
    ResourceReport report =
        beat(node.name()).flatMap(beat -> beat.resource(service.name())).orElse(null);
    boolean heard = isPresent(node.name());
    return new ServiceView(
        service.name(),
        SpecSummary.kind(service),
        node.name(),
        report == null || !heard ? ResourceReport.State.UNKNOWN : report.state(),
        failures.count(),
        meta.migrationThreshold(),
        failures.last(),
        failures.count() == 0 ? null : failures.detail(),
        failures.count() == 0
            ? null
            : FailureExpiry.of(record, service.name(), node.name(), failures),
        report == null || (failures.count() == 0 && mayDescribeAPastFailure(report, failures))
            ? null
            : report.detail());
  }

  /**
   * A node repeats its last failure until it learns of the reset. That is not a warning. Any other
   * text is one, or a single failure would hide all warnings until the node reboots.
   */
  private static boolean mayDescribeAPastFailure(ResourceReport report, NodeRecord.Failures known) {
    return (report.failures() > known.reported() || Objects.equals(report.detail(), known.detail()))
        && report.state() != ResourceReport.State.FAILED
        && report.state() != ResourceReport.State.UNKNOWN;
  }

  private AddressView address(Located located, Map<String, String> urls) {
    Address address = located.address();
    String node = located.place() instanceof Place.AtNode at ? at.node() : null;
    String type = Kebab.of(address.getClass());
    return new AddressView(
        address.name(),
        type,
        ipOf(located),
        address instanceof Address.Route route ? route.destination() : null,
        type + " " + Objects.requireNonNullElse(located.publicIp(), record.nameOf(address)),
        node,
        ClusterView.describe(located.place()),
        !(located.place() instanceof Place.Unreadable),
        urls.get(address.name()));
  }

  private @Nullable String ipOf(Located located) {
    return switch (located.address()) {
      case Address.PrivateIp ip -> ip.address();
      case Address.Route route -> hostOf(route.destination());
      case Address.ElasticIp _, Address.PublicIp _ ->
          located.publicIp() != null
              ? located.publicIp()
              : record.observations().publicIps().get(located.address().displayName());
    };
  }

  /** Returns the only IP address of a route's destination, or null if it has several. */
  private static @Nullable String hostOf(String destination) {
    boolean isHost = destination.endsWith(destination.contains(":") ? "/128" : "/32");
    return isHost ? destination.substring(0, destination.indexOf('/')) : null;
  }
}

package dev.handoff.config;

import static dev.handoff.config.ValueChecks.HOUR;
import static dev.handoff.config.ValueChecks.MIN_DURATION;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules for groups and their resources. */
record GroupChecks(ValueChecks values) {
  private static final int MAX_PRIORITY = 1_000_000;

  void check(Origin groups, GroupSpec group) {
    String what = "group " + Problems.quoted(group.name());
    Origin at = groups.key(group.name(), what);
    meta(at, group.meta());
    outside(groups, group);
    for (String name : group.own().keySet()) {
      if (group.resource(name).isEmpty()) {
        values.report(
            at, what + " has options for " + Problems.quoted(name), "one of its resources");
      }
    }
    Origin resources = at.key("resources");
    for (Resource resource : group.resources()) {
      String quoted = Problems.quoted(resource.name());
      String type = resources.key(resource.name()).key("type").text();
      Origin own =
          resources
              .key(resource.name(), type + " " + quoted)
              .orCalled((resource instanceof Service ? "service " : "address ") + quoted);
      if (group.own().containsKey(resource.name())) {
        meta(own, group.options(resource.name()).meta());
      }
      switch (resource) {
        case Address address -> address(own, group, address);
        case Service service -> service(own, group, service);
      }
    }
  }

  void meta(Origin at, Meta meta) {

    values.number(at.key("priority"), meta.priority(), -MAX_PRIORITY, MAX_PRIORITY);
    values.notNegative(at.key("migration-threshold"), meta.migrationThreshold());
    values.duration(
        at.key("failure-timeout"), meta.failureTimeout(), Duration.ZERO, Duration.ofDays(365));
  }

  private void address(Origin at, GroupSpec group, Address address) {

    switch (address) {
      case Address.ElasticIp ip -> {
        values.text(at.key("allocation"), ip.allocation(), Formats.ALLOCATION);
        Origin bound = at.key("private-ip");
        ipv4(bound, ip.privateIp());
        ip.privateIps().forEach((node, privateIp) -> ipv4(bound.key(node), privateIp));
        if (ip.privateIp() != null && !ip.privateIps().isEmpty()) {
          values.report(
              at, at.what() + " has a private IP for all nodes and for each", "one of these");
        }
      }
      case Address.Route route -> {
        values.texts(at.key("tables"), route.tables(), Formats.ROUTE_TABLE);
        destination(at, group, route);
        fallback(at.key("fallback"), route);
      }
      case Address.PrivateIp ip -> {
        boolean v6 = ip.address().contains(":");
        if (!v6) {
          ipv4(at.key("address"), ip.address());
        } else if (!Networks.isIpv6(ip.address())) {
          values.refuse(
              at.key("address"),
              Problems.quoted(ip.address()) + " is not an IPv6 address of a subnet",
              "a global or unique local address without a prefix, for example 2001:db8::10");
        }
        values.number(at.key("prefix"), ip.prefix(), 1, v6 ? 128 : 32);
        if (ip.source() && (v6 || ip.prefix() == null)) {
          values.report(
              at.key("source"),
              at.what() + " cannot be the source",
              v6
                  ? "an IPv4 address; for IPv6, bind the service to the address"
                  : "'prefix', so that the beacon adds the address to the owner's interface");
        }
      }
      case Address.PublicIp ip -> {
        values.text(at.key("id"), ip.id(), Formats.PUBLIC_IP);
        ipv4(at.key("private-ip"), ip.privateIp());
        values.number(at.key("prefix"), ip.prefix(), 1, 32);
        if (ip.source() && ip.privateIp() == null) {
          values.report(
              at.key("source"),
              at.what() + " has no 'private-ip', so it is the source of its node already",
              "remove 'source'");
        }
        // Traffic would arrive for an address that no node has, while all monitors stay green.
        if ((ip.privateIp() == null) != (ip.prefix() == null)) {
          values.report(
              at,
              at.what() + " has only one of 'private-ip' and 'prefix'",
              "both, so that the beacon adds the private IP to the owner's interface, as in"
                  + " 'private-ip: 10.0.0.50, prefix: 24'");
        }
      }
    }
  }

  private void ipv4(Origin at, @Nullable String address) {
    if (address != null && !Networks.IPV4.matcher(address).matches()) {
      values.refuse(
          at,
          Problems.quoted(address) + " is not an IPv4 address",
          "four numbers from 0 to 255, for example 10.0.0.10");
    }
  }

  private void destination(Origin at, GroupSpec group, Address.Route route) {
    String quoted = Problems.quoted(route.destination());
    if (!Networks.isDestination(route.destination())) {
      values.refuse(
          at.key("destination"),
          quoted + " is not a destination",
          "an IPv4 or IPv6 block such as 10.9.0.0/16 or 2001:db8::/32, or a prefix list pl-…");
    }
    if (route.loopback() && !Networks.isOneAddress(route.destination())) {
      values.exclude(group); // Its services cannot be listed: one of them would be this address.
      values.report(
          at.key("loopback"),
          quoted + " is not one address, so it cannot be put on lo",
          "'loopback: true' with a destination such as 10.9.0.1/32 or 2001:db8::1/128");
    }
  }

  private void fallback(Origin at, Address.Route route) {
    if (route.fallback() == null || !values.text(at, route.fallback(), Formats.NAT_GATEWAY)) {
      return;
    }
    if (route.destination().contains(":") || route.loopback()) {
      values.report(
          at,
          "a NAT gateway cannot take over " + Problems.quoted(route.destination()),
          "'fallback' on an IPv4 route that the nodes forward, such as 0.0.0.0/0");
    }
  }

  private void service(Origin at, GroupSpec group, Service service) {
    String what = "service " + Problems.quoted(service.name());
    values.duration(at.key("start-timeout"), service.startTimeout(), MIN_DURATION, HOUR);
    if (!values.duration(at.key("stop-timeout"), service.stopTimeout(), MIN_DURATION, HOUR)) {
      values.exclude(group);
    }
    values.port(at.key("port"), service.port());
    kind(at, service.kind());
    if (!service.backupCheck().isEmpty()) {
      values.command("the backup-check of " + what, service.backupCheck());
    }
    if (!(service.kind() instanceof ServiceType.Supervised)) {
      values.notEmpty("the monitors of " + what, service.monitors());
    }
    Origin monitors = at.key("monitor");
    for (int i = 0; i < service.monitors().size(); i++) {
      Origin monitor = monitors.element(i, "monitor").orCalled("a monitor of " + what);
      new MonitorChecks(values).check(monitor, service.monitors().get(i));
    }
    Origin threshold = at.key("migration-threshold");
    ResourceOptions effective = group.options(service.name());
    ResourceOptions own = group.own().get(service.name());
    Meta written = own == null ? group.meta() : own.meta();
    if (threshold.isWritten() && !written.equals(effective.meta())) {
      values.report(
          threshold,
          what + " is external, so it fails only once in an outage",
          "a migration-threshold of 1; to tolerate failed checks, raise 'fall' of its monitor");
    }
    Origin role = at.key("target-role");
    if (service.runs() == Service.Runs.EVERYWHERE
        && (role.isWritten() || group.options(service.name()).targetRole() != group.targetRole())) {
      values.report(
          role,
          what + " runs everywhere and has a target-role",
          "such a service is neither started nor stopped with its group; take it out of the spec"
              + " to stop it");
    }
  }

  private void kind(Origin at, ServiceType kind) {
    String what = at.what();
    switch (kind) {
      case ServiceType.Supervised process -> {
        values.command("the command of " + what, process.command());
        values.names(
            at.key("environment").orCalled("a variable of " + what),
            process.environment(),
            Formats.VARIABLE);
        values.text(at.key("directory"), process.directory(), Formats.ANY);
      }
      case ServiceType.Systemd systemd -> values.text(at.key("unit"), systemd.unit(), Formats.UNIT);
      case ServiceType.Ocf ocf -> {
        values.text(at.key("agent"), ocf.agent(), Formats.AGENT);
        values.names(at.key("parameters"), ocf.parameters(), Formats.PARAMETER);
      }
      case ServiceType.Command command -> {
        values.command("the start of " + what, command.start());
        values.command("the stop of " + what, command.stop());
        values.command("the monitor of " + what, command.monitor());
      }
      case ServiceType.InterfaceAddress _ ->
          values.report(at, what + " is an address", "declare it as an address resource");
      case ServiceType.External _ -> {}
    }
  }

  /** Checks that at most one address is the source. Any two may come to be on one node. */
  void oneSource(Origin groups, List<GroupSpec> all) {
    String first = null;
    for (GroupSpec group : all) {
      for (Service service : group.services()) {
        if (!(service.kind() instanceof ServiceType.InterfaceAddress address)
            || !address.source()) {
          continue;
        }
        if (first != null) {
          values.report(
              groups.key(group.name()).key("resources").key(service.name()).key("source"),
              "both %s and %s want to be the source, but a node has only one"
                  .formatted(Problems.quoted(first), Problems.quoted(service.name())),
              "'source: true' on one of them; bind a service to the other");
        }
        first = service.name();
      }
    }
  }

  /**
   * Checks that a group has the resources that it needs. That holds only for a spec: an owner's
   * plan omits new resources for a while. If the owner refused that plan, it would never get them.
   */
  void completeness(Origin groups, GroupSpec group, boolean linked) {
    values.notEmpty("the resources of group " + Problems.quoted(group.name()), group.resources());
    if (group.outside() != null && !linked && group.sharedAddress().isEmpty()) {
      values.report(
          ofOutside(groups, group),
          outsideOf(group) + " has no address to ask",
          "a private-ip in the group, or 'link: {}' in the spec, by which the nodes learn each other's addresses");
    }
  }

  private static String outsideOf(GroupSpec group) {
    return "the outside-check of group " + Problems.quoted(group.name());
  }

  private static Origin ofOutside(Origin groups, GroupSpec group) {
    return groups
        .key(group.name())
        .key("outside-check", "outside-check")
        .orCalled(outsideOf(group));
  }

  private void outside(Origin groups, GroupSpec group) {
    OutsideCheck outside = group.outside();
    if (outside == null) {
      return;
    }
    Origin at = ofOutside(groups, group);
    if (outside.check() instanceof Monitor.Check.Tcp
        || outside.check() instanceof Monitor.Check.Http) {
      new MonitorChecks(values)
          .check(
              at,
              Monitor.immediate(
                  outside.check(), outside.interval(), outside.timeout(), Monitor.OnFail.IGNORE));
    } else {
      values.report(at, outsideOf(group) + " has more than one target", "one port, or one URL");
    }
  }
}

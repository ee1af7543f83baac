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

/** Validates the groups of a spec and their resources. */
record GroupChecks(ValueChecks values) {
  private static final int MAX_PRIORITY = 1_000_000;

  void check(Origin groupsOrigin, GroupSpec group) {
    String label = "group " + Problems.quote(group.name());
    Origin origin = groupsOrigin.child(group.name(), label);
    checkMetaAttributes(origin, group.meta());
    validateOutsideCheck(groupsOrigin, group);
    for (String name : group.own().keySet()) {
      if (group.resource(name).isEmpty()) {
        values.reportError(
            origin, label + " has options for " + Problems.quote(name), "one of its resources");
      }
    }
    Origin resources = origin.child("resources");
    for (Resource resource : group.resources()) {
      String quoted = Problems.quote(resource.name());
      String type = resources.child(resource.name()).child("type").scalarText();
      Origin resourceOrigin =
          resources
              .child(resource.name(), type + " " + quoted)
              .withFallbackLabel((resource instanceof Service ? "service " : "address ") + quoted);
      if (group.own().containsKey(resource.name())) {
        checkMetaAttributes(resourceOrigin, group.options(resource.name()).meta());
      }
      switch (resource) {
        case Address address -> checkAddress(resourceOrigin, group, address);
        case Service service -> checkService(resourceOrigin, group, service);
      }
    }
  }

  void checkMetaAttributes(Origin origin, Meta meta) {

    values.checkNumber(origin.child("priority"), meta.priority(), -MAX_PRIORITY, MAX_PRIORITY);
    values.checkNotNegative(origin.child("migration-threshold"), meta.migrationThreshold());
    values.checkDuration(
        origin.child("failure-timeout"),
        meta.failureTimeout(),
        Duration.ZERO,
        Duration.ofDays(365));
  }

  private void checkAddress(Origin origin, GroupSpec group, Address address) {

    switch (address) {
      case Address.ElasticIp ip -> {
        values.checkText(origin.child("allocation"), ip.allocation(), Formats.ALLOCATION);
        Origin privateIpOrigin = origin.child("private-ip");
        checkIpv4Address(privateIpOrigin, ip.privateIp());
        ip.privateIps()
            .forEach((node, privateIp) -> checkIpv4Address(privateIpOrigin.child(node), privateIp));
        if (ip.privateIp() != null && !ip.privateIps().isEmpty()) {
          values.reportError(
              origin,
              origin.label() + " has a private IP for all nodes and for each",
              "one of these");
        }
      }
      case Address.Route route -> {
        values.checkTextList(origin.child("tables"), route.tables(), Formats.ROUTE_TABLE);
        checkRouteDestination(origin, group, route);
        checkFallbackGateway(origin.child("fallback"), route);
      }
      case Address.PrivateIp ip -> {
        boolean isIpv6 = ip.address().contains(":");
        if (!isIpv6) {
          checkIpv4Address(origin.child("address"), ip.address());
        } else if (!Networks.isCanonicalSubnetIpv6(ip.address())) {
          values.reportInvalidValue(
              origin.child("address"),
              Problems.quote(ip.address()) + " is not an IPv6 address of a subnet",
              "a global or unique local address without a prefix, for example 2001:db8::10");
        }
        values.checkNumberOrNone(origin.child("prefix"), ip.prefix(), isIpv6 ? 128 : 32);
        if (ip.source() && (isIpv6 || ip.prefix() == null)) {
          values.reportError(
              origin.child("source"),
              origin.label() + " cannot be the source",
              isIpv6
                  ? "an IPv4 address; for IPv6, bind the service to the address"
                  : "'prefix', so that the beacon adds the address to the owner's interface");
        }
      }
      case Address.PublicIp ip -> {
        values.checkText(origin.child("id"), ip.id(), Formats.PUBLIC_IP);
        checkIpv4Address(origin.child("private-ip"), ip.privateIp());
        values.checkNumber(origin.child("prefix"), ip.prefix(), 1, 32);
        if (ip.source() && ip.privateIp() == null) {
          values.reportError(
              origin.child("source"),
              origin.label() + " has no 'private-ip', so it is the source of its node already",
              "remove 'source'");
        }
        // Require 'private-ip' and 'prefix' together, because the beacon needs both to add the IP
        // to an interface. Otherwise traffic would arrive for an address that no node has, while
        // all monitors still pass.
        if ((ip.privateIp() == null) != (ip.prefix() == null)) {
          values.reportError(
              origin,
              origin.label() + " has only one of 'private-ip' and 'prefix'",
              "both, so that the beacon adds the private IP to the owner's interface, as in"
                  + " 'private-ip: 10.0.0.50, prefix: 24'");
        }
      }
    }
  }

  private void checkIpv4Address(Origin origin, @Nullable String address) {
    if (address != null && !Networks.IPV4.matcher(address).matches()) {
      values.reportInvalidValue(
          origin,
          Problems.quote(address) + " is not an IPv4 address",
          "four numbers from 0 to 255, for example 10.0.0.10");
    }
  }

  private void checkRouteDestination(Origin origin, GroupSpec group, Address.Route route) {
    String quoted = Problems.quote(route.destination());
    if (!Networks.isCanonicalDestination(route.destination())) {
      values.reportInvalidValue(
          origin.child("destination"),
          quoted + " is not a destination",
          "an IPv4 or IPv6 block such as 10.9.0.0/16 or 2001:db8::/32, or a prefix list pl-…");
    }
    if (route.loopback() && !Networks.isSingleAddress(route.destination())) {
      // Exclude the group from later checks, because listing its services would try to build a
      // loopback service from this invalid destination.
      values.markInvalid(group);
      values.reportError(
          origin.child("loopback"),
          quoted + " is not one address, so it cannot be put on lo",
          "'loopback: true' with a destination such as 10.9.0.1/32 or 2001:db8::1/128");
    }
  }

  private void checkFallbackGateway(Origin origin, Address.Route route) {
    if (route.fallback() == null
        || !values.checkText(origin, route.fallback(), Formats.NAT_GATEWAY)) {
      return;
    }
    if (route.destination().contains(":") || route.loopback()) {
      values.reportError(
          origin,
          "a NAT gateway cannot take over " + Problems.quote(route.destination()),
          "'fallback' on an IPv4 route that the nodes forward, such as 0.0.0.0/0");
    }
  }

  private void checkService(Origin origin, GroupSpec group, Service service) {
    String label = "service " + Problems.quote(service.name());
    values.checkDuration(origin.child("start-timeout"), service.startTimeout(), MIN_DURATION, HOUR);
    if (!values.checkDuration(
        origin.child("stop-timeout"), service.stopTimeout(), MIN_DURATION, HOUR)) {
      values.markInvalid(group);
    }
    values.checkPort(origin.child("port"), service.port());
    checkServiceTypeSettings(origin, service.kind());
    if (!service.backupCheck().isEmpty()) {
      values.checkCommand("the backup-check of " + label, service.backupCheck());
    }
    if (!(service.kind() instanceof ServiceType.Supervised)) {
      values.checkNotEmpty("the monitors of " + label, service.monitors());
    }
    Origin monitors = origin.child("monitor");
    for (int i = 0; i < service.monitors().size(); i++) {
      Origin monitor = monitors.element(i, "monitor").withFallbackLabel("a monitor of " + label);
      new MonitorChecks(values).check(monitor, service.monitors().get(i));
    }
    Origin threshold = origin.child("migration-threshold");
    ResourceOptions effective = group.options(service.name());
    ResourceOptions ownOptions = group.own().get(service.name());
    Meta configuredMeta = ownOptions == null ? group.meta() : ownOptions.meta();
    if (threshold.isInFile() && !configuredMeta.equals(effective.meta())) {
      values.reportError(
          threshold,
          label + " is external, so it fails only once in an outage",
          "a migration-threshold of 1; to tolerate failed checks, raise 'fall' of its monitor");
    }
    Origin role = origin.child("target-role");
    if (service.runs() == Service.Runs.EVERYWHERE
        && (role.isInFile() || group.options(service.name()).targetRole() != group.targetRole())) {
      values.reportError(
          role,
          label + " runs everywhere and has a target-role",
          "such a service is neither started nor stopped with its group; take it out of the spec"
              + " to stop it");
    }
  }

  private void checkServiceTypeSettings(Origin origin, ServiceType kind) {
    String label = origin.label();
    switch (kind) {
      case ServiceType.Supervised process -> {
        values.checkCommand("the command of " + label, process.command());
        values.checkKeys(
            origin.child("environment").withFallbackLabel("a variable of " + label),
            process.environment(),
            Formats.VARIABLE);
        values.checkText(origin.child("directory"), process.directory(), Formats.ANY);
      }
      case ServiceType.Systemd systemd ->
          values.checkText(origin.child("unit"), systemd.unit(), Formats.UNIT);
      case ServiceType.Ocf ocf -> {
        values.checkText(origin.child("agent"), ocf.agent(), Formats.AGENT);
        values.checkKeys(origin.child("parameters"), ocf.parameters(), Formats.PARAMETER);
      }
      case ServiceType.Command command -> {
        values.checkCommand("the start of " + label, command.start());
        values.checkCommand("the stop of " + label, command.stop());
        values.checkCommand("the monitor of " + label, command.monitor());
      }
      case ServiceType.InterfaceAddress _ ->
          values.reportError(origin, label + " is an address", "declare it as an address resource");
      case ServiceType.External _ -> {}
    }
  }

  /**
   * Checks that at most one address in the cluster has {@code source: true}. A node has only one
   * source address for outgoing traffic, and any two groups may end up on the same node.
   */
  void checkAtMostOneSourceAddress(Origin groupsOrigin, List<GroupSpec> allGroups) {
    String previousSource = null;
    for (GroupSpec group : allGroups) {
      for (Service service : group.services()) {
        if (!(service.kind() instanceof ServiceType.InterfaceAddress address)
            || !address.source()) {
          continue;
        }
        if (previousSource != null) {
          values.reportError(
              groupsOrigin
                  .child(group.name())
                  .child("resources")
                  .child(service.name())
                  .child("source"),
              "both %s and %s want to be the source, but a node has only one"
                  .formatted(Problems.quote(previousSource), Problems.quote(service.name())),
              "'source: true' on one of them; bind a service to the other");
        }
        previousSource = service.name();
      }
    }
  }

  /**
   * Checks that a group has at least one resource, and that its outside check has an address to
   * connect to.
   *
   * <p>This applies to specs but not to plans, because an owner's plan temporarily omits new
   * resources. If the owner rejected that plan, it would never receive the new resources.
   */
  void checkHasRequiredResources(Origin groupsOrigin, GroupSpec group, boolean hasPeerLink) {
    values.checkNotEmpty(
        "the resources of group " + Problems.quote(group.name()), group.resources());
    if (group.outside() != null && !hasPeerLink && group.sharedAddress().isEmpty()) {
      values.reportError(
          outsideCheckOrigin(groupsOrigin, group),
          describeOutsideCheck(group) + " has no address to ask",
          "a private-ip in the group, or 'link: {}' in the spec, by which the nodes learn each other's addresses");
    }
  }

  private static String describeOutsideCheck(GroupSpec group) {
    return "the outside-check of group " + Problems.quote(group.name());
  }

  private static Origin outsideCheckOrigin(Origin groupsOrigin, GroupSpec group) {
    return groupsOrigin
        .child(group.name())
        .child("outside-check", "outside-check")
        .withFallbackLabel(describeOutsideCheck(group));
  }

  private void validateOutsideCheck(Origin groupsOrigin, GroupSpec group) {
    OutsideCheck outside = group.outside();
    if (outside == null) {
      return;
    }
    Origin origin = outsideCheckOrigin(groupsOrigin, group);
    if (outside.check() instanceof Monitor.Check.Tcp
        || outside.check() instanceof Monitor.Check.Http) {
      new MonitorChecks(values)
          .check(
              origin,
              Monitor.immediate(
                  outside.check(), outside.interval(), outside.timeout(), Monitor.OnFail.IGNORE));
    } else {
      values.reportError(
          origin,
          describeOutsideCheck(group) + " has more than one target",
          "one port, or one URL");
    }
  }
}

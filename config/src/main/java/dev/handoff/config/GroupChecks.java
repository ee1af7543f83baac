package dev.handoff.config;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Kind;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import java.time.Duration;

/** Applies the reader's rules to groups and resources that did not come from YAML. */
record GroupChecks(ValueChecks values) {

  void check(GroupSpec group) {
    String what = "group " + Problems.quoted(group.name());
    values.checkFormat("the name of a group", group.name(), Formats.NAME);
    values.notEmpty("the resources of " + what, group.resources());
    meta(what, group.meta());
    group
        .own()
        .forEach((name, options) -> {
          if (group.resource(name).isEmpty()) {
            values.report(
                what + " has options for " + Problems.quoted(name), "one of its resources");
          }
          meta("resource " + Problems.quoted(name), options.meta());
        });
    for (Resource resource : group.resources()) {
      values.checkFormat("the name of a resource", resource.name(), Formats.NAME);
      switch (resource) {
        case Address address -> address(address);
        case Service service -> service(group, service);
      }
    }
  }

  private void meta(String what, Meta meta) {
    if (meta.migrationThreshold().value() < 0) {
      values.report(
          "the migration-threshold of " + what + " is negative", "0 or more, or INFINITY");
    }
    values.within(
        "the failure-timeout of " + what, meta.failureTimeout(), Duration.ZERO, ValueChecks.YEAR);
  }

  private void address(Address address) {
    String what = "of " + Problems.quoted(address.name());
    switch (address) {
      case Address.ElasticIp ip -> {
        values.checkFormat("the allocation " + what, ip.allocation(), Formats.ALLOCATION);
        if (ip.privateIp() != null) {
          values.ipv4("the private-ip " + what, ip.privateIp());
        }
      }
      case Address.Route route -> {
        values.notEmpty("the tables " + what, route.tables());
        route
            .tables()
            .forEach(table -> values.checkFormat("a table " + what, table, Formats.ROUTE_TABLE));
        if (!Networks.isDestination(route.destination())) {
          values.report(
              Problems.quoted(route.destination()) + " is not a destination",
              "an IPv4 or IPv6 block without bits beyond its prefix, or a prefix list pl-…");
        }
        if (route.loopback() && !Networks.isOneAddress(route.destination())) {
          values.report(
              Problems.quoted(route.destination()) + " is not one address to be put on lo",
              "a destination such as 10.9.0.1/32, or no 'loopback'");
        }
      }
      case Address.PrivateIp ip -> {
        values.ipv4("the address " + what, ip.address());
        if (ip.prefix() != null && (ip.prefix() < 1 || ip.prefix() > 32)) {
          values.report("the prefix " + what + " cannot be " + ip.prefix(), "from 1 to 32");
        }
      }
      case Address.PublicIp ip -> {
        values.checkFormat("the id " + what, ip.id(), Formats.PUBLIC_IP);
        values.optional("the private-ip " + what, ip.privateIp(), Formats.PRIVATE_IP);
      }
    }
  }

  private void service(GroupSpec group, Service service) {
    String what = "service " + Problems.quoted(service.name());
    Duration min = ServiceReader.MIN_TIMEOUT;
    values.within(
        "the start-timeout of " + what, service.startTimeout(), min, ServiceReader.MAX_TIMEOUT);
    values.within(
        "the stop-timeout of " + what, service.stopTimeout(), min, ServiceReader.MAX_TIMEOUT);
    kind(what, service.kind());
    if (!(service.kind() instanceof Kind.Supervised)) {
      values.notEmpty("the monitors of " + what, service.monitors());
    }
    service.monitors().forEach(monitor -> monitor(what, monitor));
    boolean everywhere = service.runs() == Service.Runs.EVERYWHERE;
    if (everywhere && group.options(service.name()).targetRole() != group.targetRole()) {
      values.report(what + " runs everywhere and has a target-role", "that of its group");
    }
  }

  private void kind(String what, Kind kind) {
    switch (kind) {
      case Kind.Supervised process -> {
        values.notEmpty("the command of " + what, process.command());
        process
            .environment()
            .keySet()
            .forEach(name -> values.checkFormat("a variable of " + what, name, Formats.VARIABLE));
      }
      case Kind.Systemd systemd ->
          values.checkFormat("the unit of " + what, systemd.unit(), Formats.UNIT);
      case Kind.Ocf ocf -> {
        values.checkFormat("the agent of " + what, ocf.agent(), Formats.AGENT);
        ocf.parameters()
            .keySet()
            .forEach(name -> values.checkFormat("a parameter of " + what, name, Formats.PARAMETER));
      }
      case Kind.Command command -> {
        values.notEmpty("the start of " + what, command.start());
        values.notEmpty("the stop of " + what, command.stop());
        values.notEmpty("the monitor of " + what, command.monitor());
      }
      case Kind.InterfaceAddress _ ->
          values.report(what + " is an address", "declare it as an address resource");
      case Kind.External _ -> {}
    }
  }

  private void monitor(String what, Monitor monitor) {
    Duration shortest = MonitorReader.MIN_DURATION;
    values.within("a monitor of " + what, monitor.interval(), shortest, MonitorReader.MAX_DURATION);
    values.within(
        "the timeout of a monitor of " + what,
        monitor.timeout(),
        shortest,
        MonitorReader.MAX_TIMEOUT);
    values.within(
        "the start-delay of a monitor of " + what,
        monitor.delay(),
        Duration.ZERO,
        MonitorReader.MAX_DELAY);
    if (monitor.retry() instanceof Monitor.Retry(int fall, Duration interval)) {
      values.within(
          "the retry-interval of " + what, interval, shortest, MonitorReader.MAX_DURATION);
      if (fall < 2 || fall > Monitor.Retry.MAX_FALL) {
        values.report("the fall of " + what + " is " + fall, "2 to " + Monitor.Retry.MAX_FALL);
      }
    }
    QuestionReader.validate(monitor.check())
        .forEach(mistake -> values.report("a monitor of " + what + ": " + mistake, ""));
  }
}

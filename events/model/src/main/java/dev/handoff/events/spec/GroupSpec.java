package dev.handoff.events.spec;

import dev.handoff.events.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resources kept together on one node, started in order and stopped in reverse. A lone resource is
 * a group of one.
 *
 * @param resources at least one, in start order; names are unique in the cluster, except that
 *     several groups may share a service that runs everywhere
 * @param meta resolved: the group's own values over the cluster's defaults
 * @param targetRole of every resource that has none of its own
 * @param managed false: the controller only monitors; applies to resources without their own value
 * @param overlap services may start while the cloud call still runs, because none of them binds the
 *     address
 * @param own resolved options of the resources that differ from their group, by name
 * @param outside the check that the other nodes run against the group; null: none
 */
public record GroupSpec(
    String name,
    List<Resource> resources,
    Meta meta,
    TargetRole targetRole,
    boolean managed,
    boolean overlap,
    Map<String, ResourceOptions> own,
    @Nullable OutsideCheck outside) {

  public GroupSpec {
    resources = List.copyOf(resources);
    own = SortedCopy.of(own);
  }

  /** Returns a copy with other resources, and without the options of those that are gone. */
  public GroupSpec withResources(List<Resource> newResources) {
    Map<String, ResourceOptions> keptOptions = new HashMap<>(own);
    keptOptions.keySet().retainAll(newResources.stream().map(Resource::name).toList());
    return new GroupSpec(
        name, newResources, meta, targetRole, managed, overlap, keptOptions, outside);
  }

  /** Returns a copy with another outside check; null: with none. */
  public GroupSpec withOutside(@Nullable OutsideCheck newCheck) {
    return new GroupSpec(name, resources, meta, targetRole, managed, overlap, own, newCheck);
  }

  /**
   * Returns an IP address that moves with the group, and at which the other nodes reach its owner:
   * its first private IP. They may have no way to a public one, and have the destination of a route
   * themselves.
   */
  public Optional<String> sharedAddress() {
    return resources.stream()
        .flatMap(r -> r instanceof Address.PrivateIp ip ? Stream.of(ip.address()) : Stream.empty())
        .findFirst();
  }

  /**
   * Returns whether the owner runs the outside check against each backup too. The link gives it
   * their addresses. A backup can answer only if it runs all services, and is no replica.
   *
   * @param probes all probes of the cluster
   */
  public boolean checksBackups(BeatSpec beat, List<Probe> probes) {
    return outside != null
        && beat.link() != null
        && probes.stream()
            .noneMatch(p -> p instanceof Probe.Primary primary && primary.group().equals(name))
        && resources.stream()
            .noneMatch(
                r -> r instanceof Service service && service.runs() != Service.Runs.EVERYWHERE);
  }

  /** Returns the effective options of a resource of this group. */
  public ResourceOptions options(String resource) {
    ResourceOptions options = own.get(resource);
    options = options != null ? options : new ResourceOptions(meta, targetRole, managed, true);
    return isExternal(resource) ? capMigrationThresholdAtOne(options) : options;
  }

  /** Whether a resource is a service that Handoff only monitors. */
  public boolean isExternal(String resource) {
    return resource(resource).orElse(null) instanceof Service service
        && service.kind() instanceof ServiceType.External;
  }

  /**
   * Nothing restarts an external service, so an outage is one failure however long it lasts. A
   * higher threshold would never be reached. One that turns moves off stays as it is.
   */
  private static ResourceOptions capMigrationThresholdAtOne(ResourceOptions options) {
    Meta meta = options.meta();
    Score threshold = meta.migrationThreshold();
    return threshold.value() <= 1 || threshold.isInfinity()
        ? options
        : new ResourceOptions(
            new Meta(
                meta.priority(), meta.resourceStickiness(), Score.of(1), meta.failureTimeout()),
            options.targetRole(),
            options.managed(),
            options.critical());
  }

  /** Whether any resource of the group is managed. */
  public boolean isManaged() {
    for (Resource resource : resources) {
      if (options(resource.name()).managed()) {
        return true;
      }
    }
    return false;
  }

  /** Whether a node must be able to start this resource to take the group. */
  public boolean requiresResource(String resource) {
    ResourceOptions options = options(resource);
    return resource(resource).isPresent()
        && options.managed()
        && options.critical()
        && options.targetRole() == TargetRole.STARTED;
  }

  public List<Address> addresses() {
    List<Address> addresses = new ArrayList<>(resources.size());
    for (Resource resource : resources) {
      if (resource instanceof Address address) {
        addresses.add(address);
      }
    }
    return addresses;
  }

  /** Returns the managed routes that have a gateway to fall back to. */
  public List<Address.Route> fallbackRoutes() {
    List<Address.Route> routes = new ArrayList<>();
    for (Resource resource : resources) {
      if (resource instanceof Address.Route route
          && route.fallback() != null
          && options(route.name()).managed()) {
        routes.add(route);
      }
    }
    return routes;
  }

  /** Returns the services in start order, including addresses that nodes add to an interface. */
  public List<Service> services() {
    List<Service> services = new ArrayList<>(resources.size());
    for (Resource resource : resources) {
      switch (resource) {
        case Service service -> services.add(service);
        case Address address -> address.interfaceService().ifPresent(services::add);
      }
    }
    return services;
  }

  /** The services that this group's owner starts, and that stop when it loses the group. */
  public List<Service> exclusiveServices() {
    List<Service> services = services();
    services.removeIf(service -> service.runs() != Service.Runs.ACTIVE);
    return services;
  }

  /** Returns the exclusive services that nodes start and stop: neither external nor unmanaged. */
  public List<Service> controlledServices() {
    return exclusiveServices().stream()
        .filter(service -> !(service.kind() instanceof ServiceType.External))
        .filter(service -> options(service.name()).managed())
        .toList();
  }

  /** Returns the services that every node starts: neither external nor unmanaged. */
  public List<Service> servicesStartedEverywhere() {
    return services().stream()
        .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
        .filter(service -> !(service.kind() instanceof ServiceType.External))
        .filter(service -> options(service.name()).managed())
        .toList();
  }

  /**
   * Returns the external services that every node checks, and that are listed after the group's
   * last address. Such a check may need the addresses, so its failure on a backup does not show
   * that the node could not serve. A group without an address has none.
   */
  public List<Service> externalServicesAfterAddresses() {
    if (addresses().isEmpty()) {
      return List.of();
    }
    return resources.stream()
        .skip(resources.indexOf(addresses().getLast()) + 1L)
        .map(Service.class::cast)
        .filter(service -> service.kind() instanceof ServiceType.External)
        .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
        .toList();
  }

  /** Whether a handover stops more than an address on an interface. */
  public boolean hasExclusiveProgram() {
    return controlledServices().stream()
        .anyMatch(service -> !(service.kind() instanceof ServiceType.InterfaceAddress));
  }

  public Optional<Resource> resource(String name) {
    for (Resource resource : resources) {
      if (resource.name().equals(name)) {
        return Optional.of(resource);
      }
    }
    return Optional.empty();
  }

  /** The longest time that stopping the group in order may take. */
  public Duration stopTime() {
    return sumServiceTimeouts(Service::stopTimeout);
  }

  /** The longest time that starting the group in order may take. */
  public Duration startTime() {
    return sumServiceTimeouts(Service::startTimeout);
  }

  /**
   * Names {@link #startTime} for a message, such as {@code the group's total start-timeout of 90s}.
   */
  public String describeStartTime() {
    return "the group's total start-timeout of " + Durations.format(startTime());
  }

  /** An external service is neither started nor stopped, and so takes no time. */
  private Duration sumServiceTimeouts(Function<Service, Duration> timeoutOf) {
    return exclusiveServices().stream()
        .filter(service -> !(service.kind() instanceof ServiceType.External))
        .map(timeoutOf)
        .reduce(Duration.ZERO, Duration::plus);
  }

  /**
   * Returns an unmanaged copy, which is not started, stopped or moved. The copy has no per-resource
   * options, which could make a resource managed again, and no outside check.
   */
  public GroupSpec withoutManagement() {
    return new GroupSpec(name, resources, meta, targetRole, false, overlap, Map.of(), null);
  }

  /** Returns a copy in which these resources are only watched. */
  public GroupSpec withoutManagementOf(List<String> names) {
    Map<String, ResourceOptions> newOptions = new HashMap<>(own);
    for (String resourceName : names) {
      ResourceOptions previous = options(resourceName);
      newOptions.put(
          resourceName,
          new ResourceOptions(previous.meta(), previous.targetRole(), false, previous.critical()));
    }
    return new GroupSpec(name, resources, meta, targetRole, managed, overlap, newOptions, outside);
  }

  /**
   * Returns a copy without these resources. It may be empty. The outside check goes with the
   * address that it asks.
   */
  public GroupSpec withoutResources(List<String> names) {
    if (names.isEmpty()) {
      return this;
    }
    GroupSpec rest =
        withResources(
            resources.stream().filter(resource -> !names.contains(resource.name())).toList());
    return rest.sharedAddress().equals(sharedAddress()) ? rest : rest.withOutside(null);
  }

  /** The desired state of the group: Pacemaker's {@code target-role}. */
  public enum TargetRole {
    STARTED,
    STOPPED
  }
}

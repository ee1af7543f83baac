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
 * A set of resources that run on the same node, start in order, and stop in reverse order. A
 * standalone resource is a group of one.
 *
 * @param resources the resources in start order, at least one. Their names are unique in the
 *     cluster, except that several groups may share a service that runs everywhere
 * @param meta the group's meta-attributes, with the cluster's defaults filled in
 * @param targetRole the target role of every resource that does not set its own
 * @param managed whether Handoff controls the resources, as opposed to only monitoring them. A
 *     resource can override this value
 * @param overlap whether the services may start while the cloud is still moving the address,
 *     because none of them binds to the address
 * @param own the resolved options of each resource whose options differ from the group's, by
 *     resource name
 * @param outside the check that the other nodes run against the group, or null if there is none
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

  /** Returns a copy with the given resources. The options of removed resources are dropped. */
  public GroupSpec withResources(List<Resource> newResources) {
    Map<String, ResourceOptions> keptOptions = new HashMap<>(own);
    keptOptions.keySet().retainAll(newResources.stream().map(Resource::name).toList());
    return new GroupSpec(
        name, newResources, meta, targetRole, managed, overlap, keptOptions, outside);
  }

  /**
   * Returns a copy with the given outside check, or without an outside check if the argument is
   * null.
   */
  public GroupSpec withOutside(@Nullable OutsideCheck newCheck) {
    return new GroupSpec(name, resources, meta, targetRole, managed, overlap, own, newCheck);
  }

  /**
   * Returns the group's first floating private IP, at which the other nodes can reach the owner, or
   * empty if the group has none. Other address types are unsuitable: the nodes may be unable to
   * reach a public IP, and a route's destination may be a local address on every node.
   */
  public Optional<String> sharedAddress() {
    return resources.stream()
        .flatMap(r -> r instanceof Address.PrivateIp ip ? Stream.of(ip.address()) : Stream.empty())
        .findFirst();
  }

  /**
   * Returns whether the owner runs the outside check against each backup too. This requires the
   * peer link, which provides the backups' addresses. The backups must also be able to answer, so
   * all services must run everywhere, and the group must not follow an elected primary.
   *
   * @param probes all probes of the cluster
   */
  public boolean checksBackups(BeatSpec beat, List<Probe> probes) {
    return outside != null && beat.link() != null && canAnyNodeServe(probes);
  }

  /**
   * Returns whether fencing and self-fencing apply to the group. They do not if any node can serve
   * it, as with a proxy that runs everywhere. A second copy of its address does no harm, because
   * the cloud delivers to only one node. External and unmanaged services do need the protection.
   *
   * @param probes all probes of the cluster
   */
  public boolean needsFencing(List<Probe> probes) {
    return !canAnyNodeServe(probes) && !exclusiveServices().isEmpty();
  }

  /**
   * Returns whether a node needs nothing but the addresses to serve the group, because all services
   * run everywhere and the group follows no primary.
   */
  private boolean canAnyNodeServe(List<Probe> probes) {
    return probes.stream()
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

  /** Returns whether a resource is a service that Handoff only monitors. */
  public boolean isExternal(String resource) {
    return resource(resource).orElse(null) instanceof Service service
        && service.kind() instanceof ServiceType.External;
  }

  /**
   * Returns the options with the migration-threshold lowered to 1, for an external service. Handoff
   * never restarts an external service, so an outage counts as a single failure, and a higher
   * threshold would never be reached. A threshold that disables moves (zero or INFINITY) is left
   * unchanged.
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

  /** Returns whether any resource of the group is managed. */
  public boolean isManaged() {
    for (Resource resource : resources) {
      if (options(resource.name()).managed()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the group leaves a node on which Handoff cannot start this resource. That is
   * never true of an {@linkplain #isOptional optional} resource.
   */
  public boolean requiresResource(String resource) {
    ResourceOptions options = options(resource);
    return resource(resource).isPresent()
        && options.managed()
        && options.critical()
        && options.targetRole() == TargetRole.STARTED;
  }

  /**
   * Returns whether the group can serve clients without this resource. A service is optional if it
   * and all later resources have {@code critical: false}, and those resources are then optional
   * too, because they stop with it.
   *
   * <p>The group's first service and its first address are never optional, nor is anything before
   * them, because no client is served without them.
   */
  public boolean isOptional(String resource) {
    List<Resource> needed = resourcesNeededByClients();
    return resources.subList(needed.size(), resources.size()).stream()
        .anyMatch(optional -> optional.name().equals(resource));
  }

  /** Returns the resources that are not {@linkplain #isOptional optional}, in start order. */
  public List<Resource> resourcesNeededByClients() {
    int end = resources.size();
    for (int i = end - 1; i > 0 && !options(resources.get(i).name()).critical(); i--) {
      List<Resource> earlier = resources.subList(0, i);
      if (resources.get(i) instanceof Service
          && earlier.stream().anyMatch(Service.class::isInstance)
          && earlier.containsAll(addresses().stream().limit(1).toList())) {
        end = i;
      }
    }
    return resources.subList(0, end);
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

  /** Returns the services that run only on the group's owner. */
  public List<Service> exclusiveServices() {
    List<Service> services = services();
    services.removeIf(service -> service.runs() != Service.Runs.ACTIVE);
    return services;
  }

  /**
   * Returns the exclusive services that Handoff starts and stops, which excludes external and
   * unmanaged services.
   */
  public List<Service> controlledServices() {
    return exclusiveServicesExceptExternal().stream()
        .filter(service -> options(service.name()).managed())
        .toList();
  }

  /**
   * Returns the services that Handoff starts on every node, which excludes external and unmanaged
   * services.
   */
  public List<Service> servicesStartedEverywhere() {
    return services().stream()
        .filter(service -> service.runs() == Service.Runs.EVERYWHERE)
        .filter(service -> !(service.kind() instanceof ServiceType.External))
        .filter(service -> options(service.name()).managed())
        .toList();
  }

  /**
   * Returns the external services that every node checks, and that are listed after the group's
   * last address. The checks of these services may need the group's addresses, so a failure on a
   * backup does not mean that the backup cannot take over. The list is empty if the group has no
   * address.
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

  /**
   * Returns whether a handover has to stop a program on the old owner, and not just remove
   * addresses from its interface.
   */
  public boolean hasExclusiveProgram() {
    return !exclusivePrograms().isEmpty();
  }

  /** Returns the {@link #controlledServices} without the addresses on an interface. */
  public List<Service> exclusivePrograms() {
    return controlledServices().stream()
        .filter(service -> !(service.kind() instanceof ServiceType.InterfaceAddress))
        .toList();
  }

  public Optional<Resource> resource(String name) {
    for (Resource resource : resources) {
      if (resource.name().equals(name)) {
        return Optional.of(resource);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the maximum time to stop the group, which is the sum of the stop timeouts of its
   * exclusive services. External services are skipped, because Handoff does not stop them.
   */
  public Duration stopTime() {
    return sumTimeouts(exclusiveServicesExceptExternal(), Service::stopTimeout);
  }

  /**
   * Returns the maximum time to start the group, which is the sum of the start timeouts of its
   * exclusive services. External services count, because a start waits for their checks.
   */
  public Duration startTime() {
    return sumTimeouts(exclusiveServices(), Service::startTimeout);
  }

  /**
   * Returns the maximum time to stop the exclusive services and start them again. External services
   * are skipped, because Handoff does not restart them.
   */
  public Duration restartTime() {
    return stopTime().plus(sumTimeouts(exclusiveServicesExceptExternal(), Service::startTimeout));
  }

  /**
   * Describes {@link #startTime} for a message, such as {@code the group's total start-timeout of
   * 90s}.
   */
  public String describeStartTime() {
    return "the group's total start-timeout of " + Durations.format(startTime());
  }

  private List<Service> exclusiveServicesExceptExternal() {
    return exclusiveServices().stream()
        .filter(service -> !(service.kind() instanceof ServiceType.External))
        .toList();
  }

  private static Duration sumTimeouts(
      List<Service> services, Function<Service, Duration> timeoutOf) {
    return services.stream().map(timeoutOf).reduce(Duration.ZERO, Duration::plus);
  }

  /**
   * Returns an unmanaged copy, which is not started, stopped or moved. The copy has no per-resource
   * options, which could make a resource managed again, and no outside check.
   */
  public GroupSpec withoutManagement() {
    return new GroupSpec(name, resources, meta, targetRole, false, overlap, Map.of(), null);
  }

  /**
   * Returns a copy in which the named resources are unmanaged, so that Handoff only monitors them.
   */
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
   * Returns a copy without the named resources, which may leave the group empty. If the address
   * that the outside check targets is removed, the outside check is removed too.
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

package dev.handoff.events.spec;

import dev.handoff.events.json.OmittedIfFalse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An address that the cloud assigns to one node at a time, and that the controller moves. */
public sealed interface Address extends Resource {

  /** The monitor of an address. It checks only the machine's own interfaces. */
  Monitor MONITOR =
      Monitor.immediate(
          new Monitor.Check.Own(),
          Duration.ofSeconds(5),
          Duration.ofSeconds(5),
          Monitor.OnFail.RESTART);

  /**
   * The maximum time to wait until the machine sees that the cloud has assigned the address to it.
   */
  Duration START_TIMEOUT = Duration.ofSeconds(30);

  /**
   * The timeout for removing an address from an interface. It is short because the removal is a
   * single kernel call.
   */
  Duration STOP_TIMEOUT = Duration.ofSeconds(1);

  /** Returns the display name: the address itself, or its id. */
  String displayName();

  /**
   * Returns the service that configures the address on the machine's interface, or empty if none is
   * needed because the cloud translates the address or the machine is already set up for it. The
   * service has the same name and position in the group as the address.
   */
  default Optional<Service> interfaceService() {
    return Optional.empty();
  }

  private static Service createInterfaceService(String name, ServiceType kind, Service.Runs runs) {
    return new Service(
        name, kind, List.of(MONITOR), START_TIMEOUT, STOP_TIMEOUT, runs, null, List.of());
  }

  /**
   * An AWS Elastic IP. If neither {@code privateIp} nor {@code privateIps} is set, it is associated
   * with the primary private IP of the owner's interface.
   *
   * @param allocation the allocation id, {@code eipalloc-…}
   * @param privateIp a floating private IP with which the Elastic IP is associated on every node,
   *     or null if there is none
   * @param privateIps for each node, the private IP with which the Elastic IP is associated. The
   *     map is empty unless the nodes use different private IPs
   */
  record ElasticIp(
      String name, String allocation, @Nullable String privateIp, Map<String, String> privateIps)
      implements Address {
    public ElasticIp {
      privateIps = SortedCopy.of(privateIps);
    }

    /**
     * Returns the private IP that this address is bound to on a node, or null for the node's
     * primary private IP.
     */
    public @Nullable String privateIpOn(String node) {
      return privateIps.isEmpty() ? privateIp : privateIps.get(node);
    }

    @Override
    public String displayName() {
      return allocation;
    }
  }

  /**
   * A route whose target is the owner's interface (AWS) or private IP (OCI).
   *
   * @param destination a CIDR block (IPv4 or IPv6) or a prefix list, exactly as the tables name it
   * @param tables every route table in which the target is switched, at least one
   * @param loopback whether the destination is one address that every node always has on {@code
   *     lo}; only the route decides which node gets the traffic
   * @param fallback the NAT gateway that gets the route while no node is eligible for it, or null
   *     if there is no fallback
   */
  record Route(
      String name,
      String destination,
      List<String> tables,
      boolean loopback,
      @Nullable String fallback)
      implements Address {
    public Route {
      tables = List.copyOf(tables);
    }

    @Override
    public Optional<Service> interfaceService() {
      if (!loopback) {
        return Optional.empty();
      }
      int slash = destination.indexOf('/');
      ServiceType kind =
          new ServiceType.InterfaceAddress(
              destination.substring(0, slash),
              Integer.parseInt(destination.substring(slash + 1)),
              true,
              false);
      return Optional.of(Address.createInterfaceService(name, kind, Service.Runs.EVERYWHERE));
    }

    @Override
    public String displayName() {
      return destination;
    }
  }

  /**
   * A secondary private IP. The interfaces of all nodes must be in its subnet.
   *
   * @param address an IPv4 address, or an IPv6 address in the canonical form of RFC 5952, which the
   *     clouds use
   * @param prefix the prefix length with which the owner adds the address to its interface, or null
   *     if another tool on the machine adds the address, as on Amazon Linux
   * @param source whether the owner uses this address as the source of outgoing connections. This
   *     requires IPv4 and a prefix
   */
  record PrivateIp(
      String name, String address, @Nullable Integer prefix, @OmittedIfFalse boolean source)
      implements Address {
    /** Returns a private IP that receives connections, but is not the source of outgoing ones. */
    public static PrivateIp inboundOnly(String name, String address, @Nullable Integer prefix) {
      return new PrivateIp(name, address, prefix, false);
    }

    @Override
    public Optional<Service> interfaceService() {
      return prefix == null
          ? Optional.empty()
          : Optional.of(
              Address.createInterfaceService(
                  name,
                  new ServiceType.InterfaceAddress(address, prefix, false, source),
                  Service.Runs.ACTIVE));
    }

    @Override
    public String displayName() {
      return address;
    }
  }

  /**
   * An OCI reserved public IP.
   *
   * @param id the public IP's OCID
   * @param privateIp the secondary private IPv4 address to which the public IP is assigned, and
   *     which moves with it, or null to use the primary private IP of the owner's interface
   * @param prefix the prefix length with which the owner adds {@code privateIp} to its interface.
   *     It is null if and only if {@code privateIp} is null
   * @param source whether the owner opens outgoing connections from {@code privateIp}, and
   *     therefore from this public IP
   */
  record PublicIp(
      String name,
      String id,
      @Nullable String privateIp,
      @Nullable Integer prefix,
      @OmittedIfFalse boolean source)
      implements Address {

    /** Returns the secondary private IP that gets the traffic of this address, if there is one. */
    public Optional<PrivateIp> secondaryPrivateIp() {
      return Optional.ofNullable(privateIp)
          .map(address -> new PrivateIp(name, address, prefix, source));
    }

    @Override
    public Optional<Service> interfaceService() {
      return secondaryPrivateIp().flatMap(PrivateIp::interfaceService);
    }

    @Override
    public String displayName() {
      return id;
    }
  }
}

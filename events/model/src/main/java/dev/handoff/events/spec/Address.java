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

  /** How long the cloud may take to show the machine that the address is assigned to it. */
  Duration START_TIMEOUT = Duration.ofSeconds(30);

  /** Removing an address takes one call to the kernel. */
  Duration STOP_TIMEOUT = Duration.ofSeconds(1);

  /** Returns the display name: the address itself, or its id. */
  String displayName();

  /**
   * Returns the service that configures the address on the machine. It has the address's name and
   * position in the group. Empty: none is needed, because the cloud translates the address or the
   * machine is already set up for it.
   */
  default Optional<Service> interfaceService() {
    return Optional.empty();
  }

  private static Service createInterfaceService(String name, ServiceType kind, Service.Runs runs) {
    return new Service(
        name, kind, List.of(MONITOR), START_TIMEOUT, STOP_TIMEOUT, runs, null, List.of());
  }

  /**
   * An AWS Elastic IP.
   *
   * @param allocation {@code eipalloc-…}
   * @param privateIp the private IP that it is bound to on every node, so one that moves too; null:
   *     see {@code privateIps}
   * @param privateIps the private IP that it is bound to, by node; empty unless they differ. With
   *     neither, it is bound to the primary private IP of the owner's interface
   */
  record ElasticIp(
      String name, String allocation, @Nullable String privateIp, Map<String, String> privateIps)
      implements Address {
    public ElasticIp {
      privateIps = SortedCopy.of(privateIps);
    }

    /** Returns the private IP that this address is bound to on a node; null: the primary one. */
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
   * @param loopback the destination is one address that every node always has on {@code lo}; only
   *     the route decides which node gets the traffic
   * @param fallback the NAT gateway that gets the route while no node may have it; null: none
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
   * A secondary private IP; all nodes have their interface in its subnet.
   *
   * @param address IPv4, or IPv6 in the form of RFC 5952, in which clouds print it
   * @param prefix length with which the owner puts it on its interface; null: it does not, because
   *     a tool of the machine does, such as Amazon Linux's
   * @param source the owner opens its connections from this address; needs IPv4 and a prefix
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
   * @param privateIp a secondary private IPv4 address that it is assigned to and that moves with
   *     it; null: it is assigned to the primary private IP of the owner's interface
   * @param prefix length with which the owner puts {@code privateIp} on its interface; null exactly
   *     if that is null
   * @param source the owner opens its connections from {@code privateIp}, and so from this address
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

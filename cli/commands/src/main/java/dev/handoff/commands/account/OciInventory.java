package dev.handoff.commands.account;

import com.oracle.bmc.ClientConfiguration;
import com.oracle.bmc.Region;
import com.oracle.bmc.auth.AuthenticationDetailsProvider;
import com.oracle.bmc.common.RegionalClientBuilder;
import com.oracle.bmc.core.ComputeClient;
import com.oracle.bmc.core.VirtualNetworkClient;
import com.oracle.bmc.core.model.Instance;
import com.oracle.bmc.core.model.PrivateIp;
import com.oracle.bmc.core.model.PublicIp;
import com.oracle.bmc.core.model.Subnet;
import com.oracle.bmc.core.model.UpdateVnicDetails;
import com.oracle.bmc.core.model.Vnic;
import com.oracle.bmc.core.model.VnicAttachment;
import com.oracle.bmc.core.requests.GetPrivateIpRequest;
import com.oracle.bmc.core.requests.GetPublicIpRequest;
import com.oracle.bmc.core.requests.GetRouteTableRequest;
import com.oracle.bmc.core.requests.GetSubnetRequest;
import com.oracle.bmc.core.requests.GetVnicRequest;
import com.oracle.bmc.core.requests.ListInstancesRequest;
import com.oracle.bmc.core.requests.ListPrivateIpsRequest;
import com.oracle.bmc.core.requests.ListPublicIpsRequest;
import com.oracle.bmc.core.requests.ListRouteTablesRequest;
import com.oracle.bmc.core.requests.ListVnicAttachmentsRequest;
import com.oracle.bmc.core.requests.UpdateVnicRequest;
import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.retrier.RetryConfiguration;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.dispatch.preflight.CloudNetwork;
import dev.handoff.dispatch.preflight.NetworkFinding;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.oci.attempt.OciTimeouts;
import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.network.Inspection;
import dev.handoff.oci.network.ServiceRoutes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The instances of one compartment on Oracle Cloud, and their network, wherever that is. */
public final class OciInventory implements CloudAccount {

  private static final Set<Instance.LifecycleState> GONE =
      Set.of(Instance.LifecycleState.Terminating, Instance.LifecycleState.Terminated);

  private final ComputeClient compute;
  private final VirtualNetworkClient vcn;
  private final String compartment;
  private final Map<String, String> variables;

  /** Where to look for addresses: the compartments of the instances and of their subnets. */
  private final Set<String> searched = new LinkedHashSet<>();

  /**
   * Prepares the calls.
   *
   * @param endpoint the base URL of another server than Oracle's, or empty
   * @param profile the Terraform variables that select the same credentials, and under {@code
   *     config_file} and {@code profile_fault} what keeps Terraform from using them
   */
  public OciInventory(
      String region,
      String endpoint,
      String compartment,
      AuthenticationDetailsProvider credentials,
      Map<String, String> profile) {
    this.compute = configure(ComputeClient.builder(), region, endpoint).build(credentials);
    this.vcn = configure(VirtualNetworkClient.builder(), region, endpoint).build(credentials);
    this.compartment = compartment;
    searched.add(compartment);
    this.variables = new HashMap<>(profile);
    variables.putAll(
        Map.of(
            "region",
            region,
            "tenancy_id",
            credentials.getTenantId(),
            "compartment_id",
            compartment));
  }

  private static <B extends RegionalClientBuilder<B, ?>> B configure(
      B builder, String region, String endpoint) {
    builder.configuration(
        ClientConfiguration.builder()
            .retryConfiguration(RetryConfiguration.NO_RETRY_CONFIGURATION)
            .build());
    // Compute and networking share one host.
    OciClients.useProxy(
        builder,
        endpoint.isEmpty()
            ? Region.formatDefaultRegionEndpoint(ComputeClient.SERVICE, region)
            : endpoint);
    return endpoint.isEmpty() ? builder.region(region) : builder.endpoint(endpoint);
  }

  @Override
  public List<CloudResource> instances() throws IOException {
    var request = ListInstancesRequest.builder().compartmentId(compartment).build();
    return list(compute.getPaginators().listInstancesRecordIterator(request)).stream()
        .filter(instance -> !GONE.contains(instance.getLifecycleState()))
        .map(instance -> CloudResource.of(instance.getId(), "", instance.getDisplayName()))
        .toList();
  }

  @Override
  public PrimaryInterface primaryInterface(String instance) throws IOException {
    var request =
        ListVnicAttachmentsRequest.builder()
            .compartmentId(compartment)
            .instanceId(instance)
            .build();
    for (VnicAttachment attachment :
        list(compute.getPaginators().listVnicAttachmentsRecordIterator(request))) {
      if (attachment.getLifecycleState() == VnicAttachment.LifecycleState.Attached) {
        var get = GetVnicRequest.builder().vnicId(attachment.getVnicId()).build();
        Vnic vnic = call(() -> vcn.getVnic(get).getVnic());
        if (Boolean.TRUE.equals(vnic.getIsPrimary())) {
          return withSubnet(vnic);
        }
      }
    }
    throw new IOException(instance + " has no primary VNIC");
  }

  private PrimaryInterface withSubnet(Vnic vnic) throws IOException {
    var request = GetSubnetRequest.builder().subnetId(vnic.getSubnetId()).build();
    Subnet subnet = call(() -> vcn.getSubnet(request).getSubnet());
    searched.add(subnet.getCompartmentId());
    return new PrimaryInterface(
        vnic.getId(),
        vnic.getPrivateIp(),
        subnet.getId(),
        Inspection.blocksOf(subnet),
        subnet.getVcnId(),
        !Boolean.TRUE.equals(vnic.getSkipSourceDestCheck()));
  }

  @Override
  public List<CloudResource> publicIps() throws IOException {
    List<CloudResource> found = new ArrayList<>();
    for (String place : searched) {
      var request =
          ListPublicIpsRequest.builder()
              .compartmentId(place)
              .scope(ListPublicIpsRequest.Scope.Region)
              .lifetime(ListPublicIpsRequest.Lifetime.Reserved)
              .build();
      for (PublicIp ip : listIfAllowed(vcn.getPaginators().listPublicIpsRecordIterator(request))) {
        found.add(
            CloudResource.of(
                ip.getId(), call(() -> holder(ip)), ip.getIpAddress(), ip.getDisplayName()));
      }
    }
    return found;
  }

  @Override
  public Optional<String> carrier(String publicIp, PrimaryInterface node) throws IOException {
    String holder = publicIp(publicIp).getAssignedEntityId();
    var request = ListPrivateIpsRequest.builder().subnetId(node.subnet()).build();
    List<PrivateIp> used = list(vcn.getPaginators().listPrivateIpsRecordIterator(request));
    return used.stream()
        .filter(ip -> ip.getId().equals(holder) && !Boolean.TRUE.equals(ip.getIsPrimary()))
        .map(PrivateIp::getIpAddress)
        .findFirst()
        .or(() -> node.lastFreeIp(used.stream().map(PrivateIp::getIpAddress).toList()));
  }

  private PublicIp publicIp(String id) throws IOException {
    var request = GetPublicIpRequest.builder().publicIpId(id).build();
    return call(() -> vcn.getPublicIp(request).getPublicIp());
  }

  @Override
  public List<String> cutOff(ClusterSpec spec, String functionSubnet) {
    ServiceRoutes routes = new ServiceRoutes(vcn, OciTimeouts.DEFAULT, new SystemTime());
    return Stream.concat(
            routes.ofNodes(spec).stream(), routes.ofFunction(spec, functionSubnet).stream())
        .map(finding -> capital(finding.what()) + ". " + capital(finding.remedy()))
        .toList();
  }

  @Override
  public List<NetworkFinding> exposed(ClusterSpec spec) throws IOException {
    var request = ListInstancesRequest.builder().compartmentId(compartment).build();
    List<String> open =
        list(compute.getPaginators().listInstancesRecordIterator(request)).stream()
            .filter(each -> each.getInstanceOptions() != null)
            .filter(each ->
                !Boolean.TRUE.equals(each.getInstanceOptions().getAreLegacyImdsEndpointsDisabled()))
            .map(each -> each.getId())
            .toList();
    return spec.nodes().stream()
        .filter(node -> node.instance() != null && open.contains(node.instance()))
        .map(node ->
            NetworkFinding.imdsV1(
                node.name(),
                "oci compute instance update --instance-options '{\"areLegacyImdsEndpointsDisabled\": true}' --instance-id "
                    + node.instance()))
        .toList();
  }

  private static String capital(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }

  @Override
  public Set<String> networkCompartments(ClusterSpec spec) throws IOException {
    List<Supplier<String>> reads = new ArrayList<>();
    for (NodeSpec node : spec.nodes()) {
      var request = GetVnicRequest.builder().vnicId(node.networkInterface()).build();
      reads.add(() -> vcn.getVnic(request).getVnic().getCompartmentId());
    }
    for (Address address : spec.addresses().toList()) {
      if (address instanceof Address.PublicIp ip) {
        var request = GetPublicIpRequest.builder().publicIpId(ip.id()).build();
        reads.add(() -> vcn.getPublicIp(request).getPublicIp().getCompartmentId());
      } else if (address instanceof Address.Route route) {
        for (String table : route.tables()) {
          var request = GetRouteTableRequest.builder().rtId(table).build();
          reads.add(() -> vcn.getRouteTable(request).getRouteTable().getCompartmentId());
        }
      }
    }
    Set<String> found = new TreeSet<>();
    for (Supplier<String> read : reads) {
      // An imported spec may name what does not exist. The other checks report that.
      ifAllowed(read).ifPresent(found::add);
    }
    return found;
  }

  /** Returns the VNIC that has the IP. For a gateway or a hidden private IP, returns its own ID. */
  private String holder(PublicIp ip) {
    String entity = Objects.requireNonNullElse(ip.getAssignedEntityId(), "");
    if (ip.getAssignedEntityType() != PublicIp.AssignedEntityType.PrivateIp) {
      return entity;
    }
    try {
      var request = GetPrivateIpRequest.builder().privateIpId(entity).build();
      return Objects.requireNonNullElse(
          vcn.getPrivateIp(request).getPrivateIp().getVnicId(), entity);
    } catch (BmcException e) {
      if (e.getStatusCode() == 404) {
        return entity;
      }
      throw e;
    }
  }

  @Override
  public List<CloudResource> routeTables(String network) throws IOException {
    List<CloudResource> found = new ArrayList<>();
    for (String place : searched) {
      var request = ListRouteTablesRequest.builder().compartmentId(place).vcnId(network).build();
      listIfAllowed(vcn.getPaginators().listRouteTablesRecordIterator(request))
          .forEach(table -> found.add(CloudResource.of(table.getId(), "", table.getDisplayName())));
    }
    return found;
  }

  /** Permissions here go by compartment, so no resource has a tag that two installations share. */
  @Override
  public Map<String, String> installations(List<String> ids) {
    return Map.of();
  }

  @Override
  public CloudNetwork network(ClusterSpec spec) {
    return Inspection.read(vcn, OciTimeouts.DEFAULT, new SystemTime(), spec);
  }

  /** A VCN has only one service gateway, so Terraform adds none. */
  @Override
  public List<String> tablesWithoutStore(ClusterSpec spec, List<String> instances) {
    return List.of();
  }

  @Override
  public Optional<String> attach(NodeSpec node, String group) throws IOException {
    return changeGroups(node, groups -> groups.add(group))
        ? Optional.of("added the security group of the peer link")
        : Optional.empty();
  }

  @Override
  public void detach(NodeSpec node, String group) throws IOException {
    changeGroups(node, groups -> groups.remove(group));
  }

  /** The call replaces the whole list, so the ETag protects a group that was added meanwhile. */
  private boolean changeGroups(NodeSpec node, Predicate<Set<String>> change) throws IOException {
    var get = GetVnicRequest.builder().vnicId(node.networkInterface()).build();
    var found = call(() -> vcn.getVnic(get));
    Set<String> groups =
        new LinkedHashSet<>(Objects.requireNonNullElse(found.getVnic().getNsgIds(), List.of()));
    if (!change.test(groups)) {
      return false;
    }
    var update =
        UpdateVnicRequest.builder()
            .vnicId(node.networkInterface())
            .ifMatch(found.getEtag())
            .updateVnicDetails(UpdateVnicDetails.builder().nsgIds(List.copyOf(groups)).build())
            .build();
    call(() -> vcn.updateVnic(update));
    return true;
  }

  @Override
  public Map<String, String> variables() {
    return variables;
  }

  private static <T> List<T> list(Iterable<T> pages) throws IOException {
    return call(() -> StreamSupport.stream(pages.spliterator(), false).toList());
  }

  /** A user may have rights to the network only in the compartment that has it. */
  private static <T> List<T> listIfAllowed(Iterable<T> pages) throws IOException {
    return ifAllowed(() -> StreamSupport.stream(pages.spliterator(), false).toList())
        .orElse(List.of());
  }

  private static <T> Optional<T> ifAllowed(Supplier<T> request) throws IOException {
    try {
      return Optional.of(call(request));
    } catch (IOException e) {
      if (e.getCause() instanceof BmcException refusal && refusal.getStatusCode() == 404) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static <T> T call(Supplier<T> request) throws IOException {
    try {
      return request.get();
    } catch (BmcException e) {
      throw new IOException(String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
    }
  }

  @Override
  public void close() {
    compute.close();
    vcn.close();
  }
}

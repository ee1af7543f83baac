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

/**
 * Implements {@link CloudAccount} for Oracle Cloud. It lists the instances of one compartment, and
 * reads their network resources, which may be in other compartments.
 */
public final class OciInventory implements CloudAccount {

  private static final Set<Instance.LifecycleState> TERMINATED_STATES =
      Set.of(Instance.LifecycleState.Terminating, Instance.LifecycleState.Terminated);

  private final ComputeClient compute;
  private final VirtualNetworkClient vcn;
  private final String compartment;
  private final Map<String, String> terraformVariables;

  /**
   * The compartments in which to search for public IPs and route tables: the compartment of the
   * instances, and the compartment of each subnet that was read so far.
   */
  private final Set<String> compartmentsToSearch = new LinkedHashSet<>();

  /**
   * Creates the inventory of one compartment. The constructor makes no API call.
   *
   * @param endpoint the base URL of a server to call instead of Oracle's API, or an empty string
   *     for Oracle's API
   * @param profileVariables the Terraform variables that select the same credentials. The extra
   *     keys {@code config_file} and {@code profile_fault}, if present, show why Terraform may be
   *     unable to use these credentials
   */
  public OciInventory(
      String region,
      String endpoint,
      String compartment,
      AuthenticationDetailsProvider credentials,
      Map<String, String> profileVariables) {
    this.compute = configureClient(ComputeClient.builder(), region, endpoint).build(credentials);
    this.vcn = configureClient(VirtualNetworkClient.builder(), region, endpoint).build(credentials);
    this.compartment = compartment;
    compartmentsToSearch.add(compartment);
    this.terraformVariables = new HashMap<>(profileVariables);
    terraformVariables.putAll(
        Map.of(
            "region",
            region,
            "tenancy_id",
            credentials.getTenantId(),
            "compartment_id",
            compartment));
  }

  private static <B extends RegionalClientBuilder<B, ?>> B configureClient(
      B builder, String region, String endpoint) {
    builder.configuration(
        ClientConfiguration.builder()
            .retryConfiguration(RetryConfiguration.NO_RETRY_CONFIGURATION)
            .build());
    // Choose the proxy by the Compute endpoint for both clients, because the Compute and Networking
    // APIs share one host.
    OciClients.configureProxy(
        builder,
        endpoint.isEmpty()
            ? Region.formatDefaultRegionEndpoint(ComputeClient.SERVICE, region)
            : endpoint);
    return endpoint.isEmpty() ? builder.region(region) : builder.endpoint(endpoint);
  }

  @Override
  public List<CloudResource> listInstances() throws IOException {
    var request = ListInstancesRequest.builder().compartmentId(compartment).build();
    return readAllPages(compute.getPaginators().listInstancesRecordIterator(request)).stream()
        .filter(instance -> !TERMINATED_STATES.contains(instance.getLifecycleState()))
        .map(instance -> CloudResource.of(instance.getId(), "", instance.getDisplayName()))
        .toList();
  }

  @Override
  public PrimaryInterface primaryInterface(String instanceId) throws IOException {
    var request =
        ListVnicAttachmentsRequest.builder()
            .compartmentId(compartment)
            .instanceId(instanceId)
            .build();
    for (VnicAttachment attachment :
        readAllPages(compute.getPaginators().listVnicAttachmentsRecordIterator(request))) {
      if (attachment.getLifecycleState() == VnicAttachment.LifecycleState.Attached) {
        var getRequest = GetVnicRequest.builder().vnicId(attachment.getVnicId()).build();
        Vnic vnic = callOci(() -> vcn.getVnic(getRequest).getVnic());
        if (Boolean.TRUE.equals(vnic.getIsPrimary())) {
          return toPrimaryInterface(vnic);
        }
      }
    }
    throw new IOException(instanceId + " has no primary VNIC");
  }

  private PrimaryInterface toPrimaryInterface(Vnic vnic) throws IOException {
    var request = GetSubnetRequest.builder().subnetId(vnic.getSubnetId()).build();
    Subnet subnet = callOci(() -> vcn.getSubnet(request).getSubnet());
    compartmentsToSearch.add(subnet.getCompartmentId());
    return new PrimaryInterface(
        vnic.getId(),
        vnic.getPrivateIp(),
        subnet.getId(),
        Inspection.cidrBlocksOf(subnet),
        subnet.getVcnId(),
        !Boolean.TRUE.equals(vnic.getSkipSourceDestCheck()));
  }

  @Override
  public List<CloudResource> listPublicIps() throws IOException {
    List<CloudResource> found = new ArrayList<>();
    for (String compartmentId : compartmentsToSearch) {
      var request =
          ListPublicIpsRequest.builder()
              .compartmentId(compartmentId)
              .scope(ListPublicIpsRequest.Scope.Region)
              .lifetime(ListPublicIpsRequest.Lifetime.Reserved)
              .build();
      for (PublicIp ip :
          readAllPagesIfAllowed(vcn.getPaginators().listPublicIpsRecordIterator(request))) {
        found.add(
            CloudResource.of(
                ip.getId(),
                callOci(() -> readAssignedVnicId(ip)),
                ip.getIpAddress(),
                ip.getDisplayName()));
      }
    }
    return found;
  }

  @Override
  public Optional<String> proposeCarrierIp(String publicIpId, PrimaryInterface nodeInterface)
      throws IOException {
    String assignedEntityId = readPublicIp(publicIpId).getAssignedEntityId();
    var request = ListPrivateIpsRequest.builder().subnetId(nodeInterface.subnetId()).build();
    List<PrivateIp> usedIps =
        readAllPages(vcn.getPaginators().listPrivateIpsRecordIterator(request));
    return usedIps.stream()
        .filter(
            ip -> ip.getId().equals(assignedEntityId) && !Boolean.TRUE.equals(ip.getIsPrimary()))
        .map(PrivateIp::getIpAddress)
        .findFirst()
        .or(() -> nodeInterface.lastFreeIp(usedIps.stream().map(PrivateIp::getIpAddress).toList()));
  }

  private PublicIp readPublicIp(String id) throws IOException {
    var request = GetPublicIpRequest.builder().publicIpId(id).build();
    return callOci(() -> vcn.getPublicIp(request).getPublicIp());
  }

  @Override
  public List<String> describeStoreRouteProblems(ClusterSpec spec, String functionSubnet) {
    ServiceRoutes routes = new ServiceRoutes(vcn, OciTimeouts.DEFAULT, new SystemTime());
    return Stream.concat(
            routes.checkNodeRoutes(spec).stream(),
            routes.checkFunctionRoutes(spec, functionSubnet).stream())
        .map(finding -> capitalize(finding.problem()) + ". " + capitalize(finding.remedy()))
        .toList();
  }

  @Override
  public List<NetworkFinding> findImdsV1Nodes(ClusterSpec spec) throws IOException {
    var request = ListInstancesRequest.builder().compartmentId(compartment).build();
    List<String> imdsV1InstanceIds =
        readAllPages(compute.getPaginators().listInstancesRecordIterator(request)).stream()
            .filter(each -> each.getInstanceOptions() != null)
            .filter(each ->
                !Boolean.TRUE.equals(each.getInstanceOptions().getAreLegacyImdsEndpointsDisabled()))
            .map(each -> each.getId())
            .toList();
    return spec.nodes().stream()
        .filter(node -> node.instance() != null && imdsV1InstanceIds.contains(node.instance()))
        .map(node ->
            NetworkFinding.imdsV1Warning(
                node.name(),
                "oci compute instance update --instance-options '{\"areLegacyImdsEndpointsDisabled\": true}' --instance-id "
                    + node.instance()))
        .toList();
  }

  private static String capitalize(String text) {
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
      // Skip a resource that is not found, because an imported spec may name resources that do not
      // exist. Other checks report the missing resources.
      callIgnoringNotFound(read).ifPresent(found::add);
    }
    return found;
  }

  /**
   * Returns the ID of the VNIC that the public IP is assigned to, or an empty string if the IP is
   * unassigned. If the IP is assigned to a gateway, or to a private IP that the user cannot read,
   * returns the ID of that gateway or private IP.
   */
  private String readAssignedVnicId(PublicIp publicIp) {
    String entity = Objects.requireNonNullElse(publicIp.getAssignedEntityId(), "");
    if (publicIp.getAssignedEntityType() != PublicIp.AssignedEntityType.PrivateIp) {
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
  public List<CloudResource> listRouteTables(String networkId) throws IOException {
    List<CloudResource> found = new ArrayList<>();
    for (String compartmentId : compartmentsToSearch) {
      var request =
          ListRouteTablesRequest.builder().compartmentId(compartmentId).vcnId(networkId).build();
      readAllPagesIfAllowed(vcn.getPaginators().listRouteTablesRecordIterator(request))
          .forEach(table -> found.add(CloudResource.of(table.getId(), "", table.getDisplayName())));
    }
    return found;
  }

  /**
   * Returns an empty map, because permissions on Oracle Cloud are granted by compartment. There is
   * no {@code handoff} tag over which two installations could conflict.
   */
  @Override
  public Map<String, String> readInstallationTags(List<String> resourceIds) {
    return Map.of();
  }

  @Override
  public CloudNetwork readNetwork(ClusterSpec spec) {
    return Inspection.read(vcn, OciTimeouts.DEFAULT, new SystemTime(), spec);
  }

  /**
   * Returns an empty list. Handoff's Terraform adds no gateway to the state store on Oracle Cloud,
   * because a VCN can have only one service gateway.
   */
  @Override
  public List<String> routeTablesNeedingEndpoint(ClusterSpec spec, List<String> instanceIds) {
    return List.of();
  }

  @Override
  public Optional<String> attach(NodeSpec node, String securityGroupId) throws IOException {
    return updateSecurityGroups(node, groups -> groups.add(securityGroupId))
        ? Optional.of("added the security group of the peer link")
        : Optional.empty();
  }

  @Override
  public void detach(NodeSpec node, String securityGroupId) throws IOException {
    updateSecurityGroups(node, groups -> groups.remove(securityGroupId));
  }

  /**
   * Applies a change to the security groups of the node's VNIC, and returns whether the groups
   * changed. The update replaces the whole list, so it is conditional on the ETag. Otherwise it
   * could drop a group that someone else has added since the read.
   */
  private boolean updateSecurityGroups(NodeSpec node, Predicate<Set<String>> change)
      throws IOException {
    var getRequest = GetVnicRequest.builder().vnicId(node.networkInterface()).build();
    var found = callOci(() -> vcn.getVnic(getRequest));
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
    callOci(() -> vcn.updateVnic(update));
    return true;
  }

  @Override
  public Map<String, String> terraformVariables() {
    return terraformVariables;
  }

  private static <T> List<T> readAllPages(Iterable<T> pages) throws IOException {
    return callOci(() -> StreamSupport.stream(pages.spliterator(), false).toList());
  }

  /**
   * Returns the items of all pages, or an empty list if access is denied. A denial is no error,
   * because a user may have network permissions only in the compartment that contains the network.
   */
  private static <T> List<T> readAllPagesIfAllowed(Iterable<T> pages) throws IOException {
    return callIgnoringNotFound(() -> StreamSupport.stream(pages.spliterator(), false).toList())
        .orElse(List.of());
  }

  private static <T> Optional<T> callIgnoringNotFound(Supplier<T> request) throws IOException {
    try {
      return Optional.of(callOci(request));
    } catch (IOException e) {
      if (e.getCause() instanceof BmcException refusal && refusal.getStatusCode() == 404) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static <T> T callOci(Supplier<T> request) throws IOException {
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

package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.CreateIpv6Details;
import com.oracle.bmc.core.model.Ipv6;
import com.oracle.bmc.core.model.UpdateIpv6Details;
import com.oracle.bmc.core.requests.CreateIpv6Request;
import com.oracle.bmc.core.requests.GetIpv6Request;
import com.oracle.bmc.core.requests.Ipv6VnicDetachRequest;
import com.oracle.bmc.core.requests.ListIpv6sRequest;
import com.oracle.bmc.core.requests.UpdateIpv6Request;
import com.oracle.bmc.core.responses.CreateIpv6Response;
import com.oracle.bmc.core.responses.GetIpv6Response;
import com.oracle.bmc.core.responses.Ipv6VnicDetachResponse;
import com.oracle.bmc.core.responses.UpdateIpv6Response;
import dev.handoff.oci.attempt.RetryingCaller;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The OCI API operations for IPv6 addresses. An IPv6 address is never the primary IP of a VNIC. */
final class Ipv6Objects implements IpObjects {

  private final Supplier<VirtualNetwork> network;

  Ipv6Objects(Supplier<VirtualNetwork> network) {
    this.network = network;
  }

  @Override
  public String resourceType() {
    return "Ipv6";
  }

  @Override
  public List<String> findIds(String subnet, String address) {
    var request = ListIpv6sRequest.builder().subnetId(subnet).ipAddress(address).build();
    List<String> found = new ArrayList<>();
    for (var page : network.get().getPaginators().listIpv6sResponseIterator(request)) {
      page.getItems().forEach(ip -> found.add(ip.getId()));
    }
    return found;
  }

  @Override
  public IpObject get(String id) {
    GetIpv6Response response = network.get().getIpv6(GetIpv6Request.builder().ipv6Id(id).build());
    return toIpObject(response.getIpv6(), response.getEtag());
  }

  @Override
  public IpObject assign(IpObject ip, String vnic) {
    return updateIpv6(ip, UpdateIpv6Details.builder().vnicId(vnic).build());
  }

  @Override
  public IpObject reserve(IpObject ip) {
    return updateIpv6(
        ip, UpdateIpv6Details.builder().lifetime(UpdateIpv6Details.Lifetime.Reserved).build());
  }

  private IpObject updateIpv6(IpObject ip, UpdateIpv6Details details) {
    UpdateIpv6Response updated =
        network
            .get()
            .updateIpv6(
                UpdateIpv6Request.builder()
                    .ipv6Id(ip.id())
                    .updateIpv6Details(details)
                    .ifMatch(ip.etag())
                    .build());
    return toIpObject(updated.getIpv6(), updated.getEtag());
  }

  @Override
  public IpObject detach(IpObject ip) {
    Ipv6VnicDetachResponse detached =
        network
            .get()
            .ipv6VnicDetach(
                Ipv6VnicDetachRequest.builder().ipv6Id(ip.id()).ifMatch(ip.etag()).build());
    return toIpObject(detached.getIpv6(), detached.getEtag());
  }

  @Override
  public IpObject create(String vnic, String address, String token) {
    CreateIpv6Response created =
        network
            .get()
            .createIpv6(
                CreateIpv6Request.builder()
                    .createIpv6Details(
                        CreateIpv6Details.builder()
                            .vnicId(vnic)
                            .ipAddress(address)
                            .lifetime(CreateIpv6Details.Lifetime.Reserved)
                            .build())
                    .opcRetryToken(token)
                    .build());
    return toIpObject(created.getIpv6(), created.getEtag());
  }

  private static IpObject toIpObject(Ipv6 ip, @Nullable String etag) {
    return new IpObject(
        ip.getId(),
        ip.getIpAddress(),
        ip.getVnicId(),
        RetryingCaller.requireField(etag, "ETag"),
        false,
        ip.getLifetime() == Ipv6.Lifetime.Reserved);
  }
}

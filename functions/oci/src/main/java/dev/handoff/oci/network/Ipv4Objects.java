package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.CreatePrivateIpDetails;
import com.oracle.bmc.core.model.PrivateIp;
import com.oracle.bmc.core.model.UpdatePrivateIpDetails;
import com.oracle.bmc.core.requests.CreatePrivateIpRequest;
import com.oracle.bmc.core.requests.GetPrivateIpRequest;
import com.oracle.bmc.core.requests.ListPrivateIpsRequest;
import com.oracle.bmc.core.requests.PrivateIpVnicDetachRequest;
import com.oracle.bmc.core.requests.UpdatePrivateIpRequest;
import com.oracle.bmc.core.responses.CreatePrivateIpResponse;
import com.oracle.bmc.core.responses.GetPrivateIpResponse;
import com.oracle.bmc.core.responses.PrivateIpVnicDetachResponse;
import com.oracle.bmc.core.responses.UpdatePrivateIpResponse;
import dev.handoff.oci.attempt.RetryingCaller;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The OCI API operations for private IPv4 addresses. */
final class Ipv4Objects implements IpObjects {

  private final Supplier<VirtualNetwork> network;

  Ipv4Objects(Supplier<VirtualNetwork> network) {
    this.network = network;
  }

  @Override
  public String resourceType() {
    return "PrivateIp";
  }

  @Override
  public List<String> findIds(String subnet, String address) {
    var request = ListPrivateIpsRequest.builder().subnetId(subnet).ipAddress(address).build();
    List<String> found = new ArrayList<>();
    for (var page : network.get().getPaginators().listPrivateIpsResponseIterator(request)) {
      page.getItems().forEach(ip -> found.add(ip.getId()));
    }
    return found;
  }

  @Override
  public IpObject get(String id) {
    GetPrivateIpResponse response =
        network.get().getPrivateIp(GetPrivateIpRequest.builder().privateIpId(id).build());
    return toIpObject(response.getPrivateIp(), response.getEtag());
  }

  @Override
  public IpObject assign(IpObject ip, String vnic) {
    return updatePrivateIp(ip, UpdatePrivateIpDetails.builder().vnicId(vnic).build());
  }

  @Override
  public IpObject reserve(IpObject ip) {
    return updatePrivateIp(
        ip,
        UpdatePrivateIpDetails.builder()
            .lifetime(UpdatePrivateIpDetails.Lifetime.Reserved)
            .build());
  }

  private IpObject updatePrivateIp(IpObject ip, UpdatePrivateIpDetails details) {
    UpdatePrivateIpResponse updated =
        network
            .get()
            .updatePrivateIp(
                UpdatePrivateIpRequest.builder()
                    .privateIpId(ip.id())
                    .updatePrivateIpDetails(details)
                    .ifMatch(ip.etag())
                    .build());
    return toIpObject(updated.getPrivateIp(), updated.getEtag());
  }

  @Override
  public IpObject detach(IpObject ip) {
    PrivateIpVnicDetachResponse detached =
        network
            .get()
            .privateIpVnicDetach(
                PrivateIpVnicDetachRequest.builder()
                    .privateIpId(ip.id())
                    .ifMatch(ip.etag())
                    .build());
    return toIpObject(detached.getPrivateIp(), detached.getEtag());
  }

  @Override
  public IpObject create(String vnic, String address, String token) {
    CreatePrivateIpResponse created =
        network
            .get()
            .createPrivateIp(
                CreatePrivateIpRequest.builder()
                    .createPrivateIpDetails(
                        CreatePrivateIpDetails.builder()
                            .vnicId(vnic)
                            .ipAddress(address)
                            .lifetime(CreatePrivateIpDetails.Lifetime.Reserved)
                            .build())
                    .opcRetryToken(token)
                    .build());
    return toIpObject(created.getPrivateIp(), created.getEtag());
  }

  private static IpObject toIpObject(PrivateIp ip, @Nullable String etag) {
    return new IpObject(
        ip.getId(),
        ip.getIpAddress(),
        ip.getVnicId(),
        RetryingCaller.requireField(etag, "ETag"),
        Boolean.TRUE.equals(ip.getIsPrimary()),
        ip.getLifetime() == PrivateIp.Lifetime.Reserved);
  }
}

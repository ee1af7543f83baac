package dev.handoff.oci.network;

import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.model.PrivateIp;
import com.oracle.bmc.core.model.Vnic;
import com.oracle.bmc.core.requests.GetVnicRequest;
import com.oracle.bmc.core.requests.ListPrivateIpsRequest;
import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Reads the nodes' VNICs and caches their immutable attributes. */
final class Vnics {

  private final Supplier<VirtualNetwork> network;
  private final Map<String, String> subnetIdByVnic = new ConcurrentHashMap<>();
  private final Map<String, String> primaryIpIdByVnic = new ConcurrentHashMap<>();

  Vnics(Supplier<VirtualNetwork> network) {
    this.network = network;
  }

  /** Reads a VNIC from OCI, never from the cache, and caches the id of its subnet. */
  OciResult<Vnic> get(String vnicId, RetryScope scope) {
    return scope.read(
        "GetVnic",
        () -> {
          Vnic vnic =
              network.get().getVnic(GetVnicRequest.builder().vnicId(vnicId).build()).getVnic();
          subnetIdByVnic.put(vnicId, vnic.getSubnetId());
          return vnic;
        });
  }

  /** Returns the OCID of a VNIC's subnet. */
  OciResult<String> lookUpSubnetId(String vnicId, RetryScope scope) {
    String cachedId = subnetIdByVnic.get(vnicId);
    return cachedId != null
        ? new OciResult.Done<>(cachedId)
        : get(vnicId, scope).then(vnic -> new OciResult.Done<>(vnic.getSubnetId()));
  }

  /** Returns the OCID of a VNIC's primary private IP. */
  OciResult<String> lookUpPrimaryIpId(String vnicId, RetryScope scope) {
    String cachedId = primaryIpIdByVnic.get(vnicId);
    if (cachedId != null) {
      return new OciResult.Done<>(cachedId);
    }
    OciResult<List<PrivateIp>> all = scope.read("ListPrivateIps", () -> listPrivateIps(vnicId));
    return all.then(ips ->
        ips.stream()
            .filter(ip -> Boolean.TRUE.equals(ip.getIsPrimary()))
            .map(PrivateIp::getId)
            .findFirst()
            .<OciResult<String>>map(primary -> {
              primaryIpIdByVnic.put(vnicId, primary);
              return new OciResult.Done<>(primary);
            })
            .orElseGet(() ->
                new OciResult.Refused<>(
                    404, "", "the primary private IP of " + vnicId + NotFoundOrForbidden.HINT)));
  }

  private List<PrivateIp> listPrivateIps(String vnic) {
    var request = ListPrivateIpsRequest.builder().vnicId(vnic).build();
    List<PrivateIp> found = new ArrayList<>();
    for (var page : network.get().getPaginators().listPrivateIpsResponseIterator(request)) {
      found.addAll(page.getItems());
    }
    return found;
  }
}

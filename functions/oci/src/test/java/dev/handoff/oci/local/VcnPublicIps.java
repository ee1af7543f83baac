package dev.handoff.oci.local;

import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Public IPs, whose moves only begin with the call. Source: UpdatePublicIp and GetPublicIp
 * (docs.oracle.com/en-us/iaas/api/#/en/iaas/20160918/PublicIp/UpdatePublicIp, …/GetPublicIp).
 */
final class VcnPublicIps {

  private static final String STATE = "lifecycleState";
  private static final String AT = "assignedEntityId";

  private final Items privateIps;
  private final Map<String, Integer> polls = new HashMap<>();
  private int looksNeeded = 1;
  private int silentFailures;
  final Items ips = new Items();

  VcnPublicIps(Items privateIps) {
    this.privateIps = privateIps;
  }

  Item add(String address, String lifetime, @Nullable String privateIp) {
    Item ip =
        Item.of("publicip")
            .set("ipAddress", address)
            .set("lifetime", lifetime)
            .set("scope", "REGION");
    settle(ip, privateIp);
    return ips.add(ip);
  }

  private static void settle(Item ip, @Nullable String privateIp) {
    ip.set(STATE, privateIp == null ? "AVAILABLE" : "ASSIGNED");
    assign(ip, privateIp);
  }

  private static void assign(Item ip, @Nullable String privateIp) {
    ip.set(AT, privateIp)
        .set("privateIpId", privateIp)
        .set("assignedEntityType", privateIp == null ? null : "PRIVATE_IP");
  }

  /** Sets the number of polls until an assignment completes. */
  void slow(int needed) {
    looksNeeded = needed;
  }

  /** Makes this many assignments silently end in AVAILABLE. */
  void failSilently(int times) {
    silentFailures = times;
  }

  /** Updates the public IP of a deleted private IP. */
  void leave(Item privateIp) {
    ips.all(ip -> ip.is(AT, privateIp.id())).forEach(ip -> settle(ip, null));
  }

  Optional<OciReply> answer(OciRequest request) {
    if (request.isExactly("GET", "20160918", "publicIps")) {
      return Optional.of(ips.list(request, "scope", "lifetime"));
    }
    if (request.isExactly("POST", "20160918", "publicIps", "actions", "getByPrivateIpId")) {
      return Optional.of(at(request.json().get("privateIpId").getAsString()).reply());
    }
    if (request.isExactly("GET", "20160918", "publicIps", "*")) {
      Item ip = ips.get(request.path().get(2));
      poll(ip);
      return Optional.of(ip.reply());
    }
    if (request.isExactly("PUT", "20160918", "publicIps", "*")) {
      Item ip = ips.get(request.path().get(2));
      Preconditions.ifMatch(request, ip.etag());
      update(ip, request.json());
      return Optional.of(ip.reply());
    }
    return Optional.empty();
  }

  /** GetPublicIpByPrivateIpId: "If no public IP is assigned, a 404 is returned." */
  private Item at(String privateIp) {
    List<Item> there = holders(privateIp);
    if (there.isEmpty()) {
      throw OciRefusalException.notFound("a public IP at " + privateIp);
    }
    return there.getFirst();
  }

  private List<Item> holders(String privateIp) {
    return ips.all(ip -> ip.is(AT, privateIp) && (ip.is(STATE, "ASSIGNED") || isAssigning(ip)));
  }

  private static boolean isAssigning(Item ip) {
    return ip.is(STATE, "ASSIGNING");
  }

  /** "The assignment to the target private IP is asynchronous and could fail silently". */
  private void poll(Item ip) {
    boolean unassigning = ip.is(STATE, "UNASSIGNING");
    if (!isAssigning(ip) && !unassigning) {
      return;
    }
    if (polls.merge(ip.id(), 1, Integer::sum) <= looksNeeded) {
      return;
    }
    polls.remove(ip.id());
    String target = ip.text(AT);
    if (unassigning || !privateIps.has(target)) {
      settle(ip, null);
    } else if (silentFailures > 0) {
      silentFailures--;
      settle(ip, null);
    } else {
      settle(ip, target);
    }
  }

  private void update(Item ip, JsonObject details) {
    if (!details.has("privateIpId")) {
      return;
    }
    if (!ip.is("lifetime", "RESERVED")) {
      throw new OciRefusalException(
          400, "InvalidParameter", "an ephemeral public IP cannot be moved");
    }
    if (!ip.is(STATE, "AVAILABLE") && !ip.is(STATE, "ASSIGNED")) {
      throw new OciRefusalException(409, "IncorrectState", ip.id() + " is " + ip.text(STATE));
    }
    String target = details.get("privateIpId").getAsString();
    if (target.isEmpty()) {
      if (ip.is(STATE, "ASSIGNED")) {
        ip.set(STATE, "UNASSIGNING");
      }
      return;
    }
    privateIps.related(target);
    if (holders(target).stream().anyMatch(other -> !other.id().equals(ip.id()))) {
      // "If it does, an error is returned": which one, the page does not say.
      throw new OciRefusalException(409, "Conflict", target + " already has a public IP");
    }
    ip.set(STATE, "ASSIGNING");
    assign(ip, target);
  }
}

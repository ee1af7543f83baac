package dev.handoff.oci.network;

import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryScope;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Assigns private IPs and IPv6 addresses to VNICs, and detaches them. Each change is conditional on
 * the IP's ETag. After a conflict, the IP is read again, and the change is retried if it is still
 * needed.
 */
final class IpMoves {

  private final IpObjects objects;

  /**
   * The most recently read state of each IP, by OCID. The periodic evaluations refresh this cache.
   */
  private final Map<String, IpObject> lastRead = new ConcurrentHashMap<>();

  IpMoves(IpObjects objects) {
    this.objects = objects;
  }

  /**
   * Assigns an IP to a VNIC, unless the VNIC already has it. A public IP that is bound to the IP
   * moves with it.
   */
  OciResult<IpObject> moveTo(String id, String vnic, RetryScope scope) {
    for (int attempt = 1; ; attempt++) {
      OciResult<IpObject> assigned =
          takeCachedOrReadIp(id, vnic, scope)
              .then(ip -> {
                if (vnic.equals(ip.vnic())) {
                  return new OciResult.Done<>(ip);
                }
                return ip.primary()
                    ? refuseToMovePrimaryIp(ip)
                    : scope.updateConditionally(
                        "Update" + objects.resourceType(), () -> objects.assign(ip, vnic));
              });
      if (finishOrBackOff(assigned, scope, attempt)) {
        return assigned;
      }
    }
  }

  /**
   * Detaches an IP from its VNIC, if any. Reserves an ephemeral IP first, because detaching would
   * delete it.
   *
   * @param isClusterVnic tests whether a VNIC belongs to the cluster. An IP on any other VNIC is
   *     not detached
   */
  OciResult<IpObject> release(String id, Predicate<String> isClusterVnic, RetryScope scope) {
    for (int attempt = 1; ; attempt++) {
      OciResult<IpObject> detachResult =
          readIp(id, scope)
              .then(ip -> {
                if (ip.vnic() == null || !isClusterVnic.test(ip.vnic())) {
                  return new OciResult.Done<>(ip);
                }
                return ip.primary() ? refuseToMovePrimaryIp(ip) : reserveAndDetach(ip, scope);
              });
      if (finishOrBackOff(detachResult, scope, attempt)) {
        return detachResult;
      }
    }
  }

  private OciResult<IpObject> reserveAndDetach(IpObject ip, RetryScope scope) {
    OciResult<IpObject> reserveResult =
        ip.reserved()
            ? new OciResult.Done<>(ip)
            : scope.updateConditionally(
                "Update" + objects.resourceType(), () -> objects.reserve(ip));
    return reserveResult.then(reserved ->
        scope.updateConditionally(
            objects.resourceType() + "VnicDetach", () -> objects.detach(reserved)));
  }

  /**
   * Returns the cached state of an IP and removes it from the cache, or reads the IP if it is not
   * cached. The cache saves a read during a failover, and is safe because an outdated ETag only
   * causes a conflict. If the cache shows the IP on the target VNIC, the IP is read anyway, because
   * outdated data must not cause the move to be skipped.
   */
  private OciResult<IpObject> takeCachedOrReadIp(String id, String targetVnic, RetryScope scope) {
    IpObject cached = lastRead.remove(id);
    return cached == null || targetVnic.equals(cached.vnic())
        ? readIp(id, scope)
        : new OciResult.Done<>(cached);
  }

  /** Reads an IP and caches the result, so that the next move of this IP needs no read. */
  OciResult<IpObject> readAndCacheIp(String id, RetryScope scope) {
    OciResult<IpObject> read = readIp(id, scope);
    if (read instanceof OciResult.Done<IpObject>(IpObject ip)) {
      lastRead.put(id, ip);
    }
    return read;
  }

  private OciResult<IpObject> readIp(String id, RetryScope scope) {
    return scope.read("Get" + objects.resourceType(), () -> objects.get(id));
  }

  private static OciResult<IpObject> refuseToMovePrimaryIp(IpObject ip) {
    return new OciResult.Refused<>(
        0,
        "Primary",
        "%s (%s) is the primary IP of %s, which cannot leave it; use a secondary one"
            .formatted(ip.address(), ip.id(), ip.vnic()));
  }

  /**
   * Returns true if the outcome is final, because it is not stale or no time is left for a retry.
   * Otherwise sleeps for the backoff delay and returns false.
   */
  private static boolean finishOrBackOff(
      OciResult<IpObject> outcome, RetryScope scope, int attempt) {
    return !(outcome instanceof OciResult.Stale) || !scope.tryBackOff(attempt);
  }
}

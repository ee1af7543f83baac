package dev.handoff.oci.network;

import dev.handoff.oci.attempt.OciResult;
import dev.handoff.oci.attempt.RetryScope;
import java.util.function.Predicate;

/**
 * Leads IP objects to VNICs and away from them. Each change names what was read by its ETag; where
 * somebody else was faster, it is read again and thought over again.
 */
final class IpMoves {

  private final IpObjects objects;

  IpMoves(IpObjects objects) {
    this.objects = objects;
  }

  /** Assigns an IP to a VNIC; no call if it is there. A public IP on it travels along. */
  OciResult<IpObject> bring(String id, String vnic, RetryScope scope) {
    for (int attempt = 1; ; attempt++) {
      OciResult<IpObject> assigned =
          get(id, scope)
              .then(ip -> {
                if (vnic.equals(ip.vnic())) {
                  return new OciResult.Done<>(ip);
                }
                return ip.primary()
                    ? primary(ip)
                    : scope.update("Update" + objects.kind(), () -> objects.assign(ip, vnic));
              });
      if (isDecided(assigned, scope, attempt)) {
        return assigned;
      }
    }
  }

  /**
   * Takes an IP from its VNIC; no call if it has none. An ephemeral one would cease to exist
   * without a VNIC, so it is made a reserved one first.
   *
   * @param ours the VNICs that it may be taken from; elsewhere it is left as it is
   */
  OciResult<IpObject> takeOff(String id, Predicate<String> ours, RetryScope scope) {
    for (int attempt = 1; ; attempt++) {
      OciResult<IpObject> off =
          get(id, scope)
              .then(ip -> {
                if (ip.vnic() == null || !ours.test(ip.vnic())) {
                  return new OciResult.Done<>(ip);
                }
                return ip.primary() ? primary(ip) : detach(ip, scope);
              });
      if (isDecided(off, scope, attempt)) {
        return off;
      }
    }
  }

  private OciResult<IpObject> detach(IpObject ip, RetryScope scope) {
    OciResult<IpObject> lasting =
        ip.reserved()
            ? new OciResult.Done<>(ip)
            : scope.update("Update" + objects.kind(), () -> objects.reserve(ip));
    return lasting.then(
        reserved -> scope.update(objects.kind() + "VnicDetach", () -> objects.detach(reserved)));
  }

  private OciResult<IpObject> get(String id, RetryScope scope) {
    return scope.read("Get" + objects.kind(), () -> objects.get(id));
  }

  private static OciResult<IpObject> primary(IpObject ip) {
    return new OciResult.Refused<>(
        0,
        "Primary",
        "%s (%s) is the primary IP of %s, which cannot leave it; use a secondary one"
            .formatted(ip.address(), ip.id(), ip.vnic()));
  }

  private static boolean isDecided(OciResult<IpObject> outcome, RetryScope scope, int attempt) {
    return !(outcome instanceof OciResult.Stale) || !scope.pauseAfter(attempt);
  }
}

package dev.handoff.oci.local;

import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.client.OciSettings;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.Principal;
import java.util.Map;

/** The product's clients of an installation on {@link LocalOci}. */
public final class LocalClients {

  private LocalClients() {}

  /** Returns the clients of a controller, whose requests are recorded. */
  public static OciClients of(LocalOci oci, String installation) {
    Principal controller = oci.user("controller");
    oci.record(controller, "controller", Map.of(installation, "${bucket}"));
    return of(oci, installation, controller);
  }

  /** Returns the clients of a principal. */
  public static OciClients of(LocalOci oci, String installation, Principal principal) {
    OciSettings settings =
        new OciSettings(
            installation,
            LocalOci.COMPARTMENT,
            LocalOci.REGION,
            LocalOci.NAMESPACE,
            oci.endpoint(),
            oci.endpoint());
    return new OciClients(settings, principal.credentials());
  }
}

package dev.handoff.oci.client;

import com.oracle.bmc.auth.BasicAuthenticationDetailsProvider;
import com.oracle.bmc.auth.ResourcePrincipalAuthenticationDetailsProvider;
import com.oracle.bmc.auth.SimpleAuthenticationDetailsProvider;
import com.oracle.bmc.auth.SimplePrivateKeySupplier;
import java.util.Map;

/** Credentials that sign the function's calls. */
public final class Credentials {

  private static final String AUTH = "HANDOFF_AUTH";

  private Credentials() {}

  /**
   * Returns the credentials that {@code HANDOFF_AUTH} selects. The default, {@code
   * resource-principal}, uses the token that the platform gives to the function. The value {@code
   * api-key} is for a function that runs elsewhere, and requires {@code HANDOFF_TENANCY}, {@code
   * HANDOFF_USER}, {@code HANDOFF_FINGERPRINT} and {@code HANDOFF_KEY_FILE}.
   *
   * @throws IllegalArgumentException if a variable is missing or invalid
   */
  public static BasicAuthenticationDetailsProvider of(Map<String, String> environment) {
    String auth = environment.getOrDefault(AUTH, "resource-principal");
    return switch (auth) {
      case "resource-principal" -> ResourcePrincipalAuthenticationDetailsProvider.builder().build();
      case "api-key" ->
          SimpleAuthenticationDetailsProvider.builder()
              .tenantId(requireVariable(environment, "HANDOFF_TENANCY"))
              .userId(requireVariable(environment, "HANDOFF_USER"))
              .fingerprint(requireVariable(environment, "HANDOFF_FINGERPRINT"))
              .privateKeySupplier(
                  new SimplePrivateKeySupplier(requireVariable(environment, "HANDOFF_KEY_FILE")))
              .build();
      default ->
          throw new IllegalArgumentException(
              AUTH + " is '" + auth + "'; allowed: resource-principal, api-key");
    };
  }

  private static String requireVariable(Map<String, String> environment, String name) {
    String value = environment.getOrDefault(name, "");
    if (value.isEmpty()) {
      throw new IllegalArgumentException(
          name + " is missing; HANDOFF_AUTH=api-key needs it in the function's configuration");
    }
    return value;
  }
}

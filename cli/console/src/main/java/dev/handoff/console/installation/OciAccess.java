package dev.handoff.console.installation;

import com.oracle.bmc.ConfigFileReader;
import com.oracle.bmc.auth.AuthenticationDetailsProvider;
import com.oracle.bmc.auth.ConfigFileAuthenticationDetailsProvider;
import java.io.IOException;
import java.util.Map;

/** Loads Oracle Cloud credentials from a profile in the OCI CLI's config file. */
public final class OciAccess {

  private static final String FILE = "OCI_CLI_CONFIG_FILE";
  private static final String PROFILE = "OCI_CLI_PROFILE";

  private OciAccess() {}

  /**
   * Returns the credentials of {@code OCI_CLI_PROFILE} (default {@code DEFAULT}) in {@code
   * OCI_CLI_CONFIG_FILE} (default {@code ~/.oci/config}).
   *
   * @throws NoCredentialsException if there are none, or if they cannot be used
   * @see <a href="https://docs.oracle.com/en-us/iaas/Content/API/Concepts/sdkconfig.htm">the
   *     file</a>
   */
  public static AuthenticationDetailsProvider credentials(Map<String, String> environment)
      throws NoCredentialsException {
    String file = environment.getOrDefault(FILE, "~/.oci/config");
    String profile = environment.getOrDefault(PROFILE, "DEFAULT");
    try {
      return new ConfigFileAuthenticationDetailsProvider(ConfigFileReader.parse(file, profile));
    } catch (IOException | IllegalArgumentException | NullPointerException e) {
      throw new NoCredentialsException(
          "there are no credentials for Oracle Cloud: profile %s of %s: %s"
              .formatted(profile, file, e.getMessage()));
    }
  }
}

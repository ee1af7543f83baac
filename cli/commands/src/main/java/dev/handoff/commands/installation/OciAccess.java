package dev.handoff.commands.installation;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.oracle.bmc.ConfigFileReader;
import com.oracle.bmc.ConfigFileReader.ConfigFile;
import com.oracle.bmc.auth.AuthenticationDetailsProvider;
import com.oracle.bmc.auth.ConfigFileAuthenticationDetailsProvider;
import com.oracle.bmc.auth.SessionTokenAuthenticationDetailsProvider;
import com.oracle.bmc.util.internal.FileUtils;
import dev.handoff.config.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Loads Oracle Cloud credentials from a profile in the OCI CLI's config file. */
public final class OciAccess {

  private static final String CONFIG_FILE_VARIABLE = "OCI_CLI_CONFIG_FILE";
  private static final String PROFILE_VARIABLE = "OCI_CLI_PROFILE";
  private static final String DEFAULT_CONFIG_FILE = "~/.oci/config";
  private static final String DEFAULT_PROFILE = "DEFAULT";
  private static final String TOKEN_FILE_KEY = "security_token_file";
  private static final List<String> KEY_ID_PARTS = List.of("tenancy", "user", "fingerprint");

  private OciAccess() {}

  /**
   * Returns the credentials of {@code OCI_CLI_PROFILE} (default {@code DEFAULT}) in {@code
   * OCI_CLI_CONFIG_FILE} (default {@code ~/.oci/config}): an API key, or the session of {@code oci
   * session authenticate}.
   *
   * @throws NoCredentialsException if the credentials are missing or unusable
   * @see <a href="https://docs.oracle.com/en-us/iaas/Content/API/Concepts/sdkconfig.htm">SDK and
   *     CLI Configuration File</a>
   */
  public static AuthenticationDetailsProvider loadCredentials(Map<String, String> environment)
      throws NoCredentialsException {
    Egress.configure(environment, "OCI_CLI_CERT_BUNDLE");
    String file = environment.getOrDefault(CONFIG_FILE_VARIABLE, DEFAULT_CONFIG_FILE);
    String profile = environment.getOrDefault(PROFILE_VARIABLE, DEFAULT_PROFILE);
    try {
      ConfigFile config = ConfigFileReader.parse(file, profile);
      return usesSessionToken(config, file)
          ? loadSessionCredentials(config, profile)
          : new ConfigFileAuthenticationDetailsProvider(config);
    } catch (IOException | IllegalArgumentException | NullPointerException | JsonParseException e) {
      throw new NoCredentialsException(
          "there are no credentials for Oracle Cloud: profile %s of %s: %s"
              .formatted(profile, file, e.getMessage()),
          "'oci setup config' makes them");
    }
  }

  /**
   * Returns the settings that make Oracle's Terraform provider use the same credentials as this
   * process. The provider arguments {@code config_file_profile} and {@code auth} are included if
   * the defaults do not fit. The entry {@code config_file} names a non-default config file, for
   * which the provider has no argument.
   */
  public static Map<String, String> terraformProviderSettings(
      Map<String, String> environment, AuthenticationDetailsProvider credentials) {
    Map<String, String> arguments = new HashMap<>();
    String profile = environment.getOrDefault(PROFILE_VARIABLE, DEFAULT_PROFILE);
    boolean session = credentials instanceof SessionTokenAuthenticationDetailsProvider;
    if (session) {
      arguments.put("auth", "SecurityToken");
    }
    if (session || !profile.equals(DEFAULT_PROFILE)) {
      arguments.put("config_file_profile", profile);
    }
    String file = environment.getOrDefault(CONFIG_FILE_VARIABLE, DEFAULT_CONFIG_FILE);
    if (!file.replace(System.getProperty("user.home"), "~").equals(DEFAULT_CONFIG_FILE)) {
      arguments.put("config_file", file);
    }
    return arguments;
  }

  /**
   * Returns instructions for fixing a profile that Terraform cannot sign requests with, or empty if
   * no fix is needed.
   *
   * <p>Oracle's Terraform provider takes the tenancy, user and fingerprint from a single profile.
   * If the selected profile inherits any of them, the provider wrongly sends the user of DEFAULT;
   * see internals/findings/oci-provider-mixes-profiles.sh.
   */
  public static Optional<String> findTerraformProfileProblem(Map<String, String> environment) {
    String file = environment.getOrDefault(CONFIG_FILE_VARIABLE, DEFAULT_CONFIG_FILE);
    String profile = environment.getOrDefault(PROFILE_VARIABLE, DEFAULT_PROFILE);
    ConfigFile ownValues;
    try {
      // Rename the DEFAULT section before parsing, to see only the profile's own values. The SDK
      // does not report which values are inherited from DEFAULT.
      String text = TextFiles.read(Path.of(FileUtils.expandUserHome(file)));
      byte[] withoutDefault = text.replace("[DEFAULT]", "[other]").getBytes(StandardCharsets.UTF_8);
      ownValues = ConfigFileReader.parse(new ByteArrayInputStream(withoutDefault), profile);
    } catch (IOException | IllegalArgumentException _) {
      // Report no problem. Either the selected profile is DEFAULT, which inherits nothing, or the
      // config file is unusable, which loadCredentials() reports.
      return Optional.empty();
    }
    List<String> missingKeys =
        KEY_ID_PARTS.stream().filter(key -> ownValues.get(key) == null).toList();
    return missingKeys.isEmpty()
            || ownValues.get("key_file") == null
            || ownValues.get(TOKEN_FILE_KEY) != null
        ? Optional.empty()
        : Optional.of(
            "Copy %s from DEFAULT to the profile %s in %s. Otherwise Oracle's Terraform provider mixes the two profiles, and cannot sign in."
                .formatted(String.join(" and ", missingKeys), profile, file));
  }

  /**
   * Returns whether the profile signs in with a session token instead of an API key. A token entry
   * alone does not prove this, because a profile with its own API key may inherit the entry from
   * DEFAULT.
   */
  private static boolean usesSessionToken(ConfigFile config, String file) throws IOException {
    if (config.get(TOKEN_FILE_KEY) == null || config.get("user") == null) {
      return config.get(TOKEN_FILE_KEY) != null;
    }
    ConfigFile inherited = ConfigFileReader.parse(file);
    return !config.get(TOKEN_FILE_KEY).equals(inherited.get(TOKEN_FILE_KEY))
        || Objects.equals(config.get("key_file"), inherited.get("key_file"));
  }

  /**
   * Returns credentials for the profile's session token, which is a JWT that names the user and is
   * valid for an hour.
   */
  private static AuthenticationDetailsProvider loadSessionCredentials(
      ConfigFile config, String profile) throws IOException {
    String token =
        TextFiles.read(Path.of(FileUtils.expandUserHome(config.get(TOKEN_FILE_KEY)))).strip();
    String[] parts = token.split("\\.", -1);
    if (parts.length != 3
        || !(JsonParser.parseString(
                new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8))
            instanceof JsonObject claims)) {
      throw new IOException(config.get(TOKEN_FILE_KEY) + " has no session token");
    }
    if (claims.get("exp").getAsLong() < Instant.now().getEpochSecond()) {
      throw new IOException(
          "its session has expired; run 'oci session authenticate --profile-name %s'"
              .formatted(profile));
    }
    return SessionTokenAuthenticationDetailsProvider.builder()
        .sessionToken(token)
        .userId(claims.get("sub").getAsString())
        .tenantId(config.get("tenancy"))
        .region(config.get("region"))
        .privateKeyFilePath(config.get("key_file"))
        .passPhrase(config.get("pass_phrase"))
        .disableScheduledRefresh()
        .build();
  }
}

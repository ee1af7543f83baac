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
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
   * @throws NoCredentialsException if there are none, or if they cannot be used
   * @see <a href="https://docs.oracle.com/en-us/iaas/Content/API/Concepts/sdkconfig.htm">the
   *     file</a>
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
   * Returns what makes Oracle's Terraform provider use the same credentials: its arguments {@code
   * config_file_profile} and {@code auth}, where they differ from the default. {@code config_file}
   * is a file other than the usual one, for which the provider has no argument.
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
   * Returns what the user must change before Terraform can sign with the profile, if anything. The
   * provider takes the three parts of a key's ID from one profile. If the chosen one lacks a part,
   * it names the user of DEFAULT; see findings/oci-provider-mixes-profiles.sh.
   */
  public static Optional<String> findTerraformProfileProblem(Map<String, String> environment) {
    String file = environment.getOrDefault(CONFIG_FILE_VARIABLE, DEFAULT_CONFIG_FILE);
    String profile = environment.getOrDefault(PROFILE_VARIABLE, DEFAULT_PROFILE);
    ConfigFile ownValues;
    try {
      // The SDK does not say which values are inherited, so it gets a file without a DEFAULT.
      String text = Files.readString(Path.of(FileUtils.expandUserHome(file)));
      byte[] withoutDefault = text.replace("[DEFAULT]", "[other]").getBytes(StandardCharsets.UTF_8);
      ownValues = ConfigFileReader.parse(new ByteArrayInputStream(withoutDefault), profile);
    } catch (IOException | IllegalArgumentException _) {
      return Optional.empty(); // The profile is DEFAULT, or credentials() reports the error.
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

  /** A profile inherits from DEFAULT, so one with an API key may show the token of that profile. */
  private static boolean usesSessionToken(ConfigFile config, String file) throws IOException {
    if (config.get(TOKEN_FILE_KEY) == null || config.get("user") == null) {
      return config.get(TOKEN_FILE_KEY) != null;
    }
    ConfigFile inherited = ConfigFileReader.parse(file);
    return !config.get(TOKEN_FILE_KEY).equals(inherited.get(TOKEN_FILE_KEY))
        || Objects.equals(config.get("key_file"), inherited.get("key_file"));
  }

  /** The token is a JWT, which names the user and lasts an hour. */
  private static AuthenticationDetailsProvider loadSessionCredentials(
      ConfigFile config, String profile) throws IOException {
    String token =
        Files.readString(Path.of(FileUtils.expandUserHome(config.get(TOKEN_FILE_KEY)))).strip();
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

package dev.handoff.beacon.config;

import dev.handoff.config.Fields;
import dev.handoff.config.Formats;
import dev.handoff.config.Problems;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the fields that all transports share. */
record TransportFields(Fields fields, Problems problems) {

  static final URI DEFAULT_METADATA_URL = URI.create("http://169.254.169.254");

  private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[0-9.]+|\\[::1]");

  /** Reads a required URL. */
  URI readUrl(String key) {
    return parseUrl(key, fields.readText(key, Formats.ANY));
  }

  /** Reads an optional URL, and returns {@code defaultUrl} if the key is absent. */
  URI readUrl(String key, URI defaultUrl) {
    String given = fields.readOptionalText(key, Formats.ANY);
    return given == null ? defaultUrl : parseUrl(key, given);
  }

  /** Reads a required store URL, which must use TLS unless it is on loopback. */
  URI readStoreUrl(String key) {
    return checkUsesTls(key, readUrl(key));
  }

  /**
   * Reads an optional store URL, which must use TLS unless it is on loopback. Returns {@code
   * defaultUrl} if the key is absent.
   */
  URI readStoreUrl(String key, URI defaultUrl) {
    return checkUsesTls(key, readUrl(key, defaultUrl));
  }

  /**
   * Reports a problem if a remote store does not use TLS, because the store's responses decide what
   * this machine runs. Returns the URL unchanged.
   */
  private URI checkUsesTls(String key, URI store) {
    if (problems.hasNoErrors() && "http".equals(store.getScheme()) && !isLoopback(store)) {
      problems.add(
          fields.placeOf(key),
          "'" + key + "' of the transport is on another machine and without TLS",
          "https://…; http only for a store on loopback");
    }
    return store;
  }

  private static boolean isLoopback(URI store) {
    return LOOPBACK.matcher(store.getHost()).matches();
  }

  private URI parseUrl(String key, String text) {
    try {
      URI url = new URI(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
      if (("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
          && url.getHost() != null) {
        return url;
      }
    } catch (URISyntaxException _) {
      // Ignore the exception, because the code below reports the invalid URL with the expected
      // format.
    }
    if (problems.hasNoErrors()) {
      String message = "'" + key + "' of the transport is not a URL";
      problems.add(fields.placeOf(key), message, "http://host:port or https://host");
    }
    return DEFAULT_METADATA_URL;
  }

  /**
   * Reads {@code paths}, the network interfaces through which to reach the store. The setting
   * requires TLS, because only TLS sockets are bound to an interface.
   */
  List<String> readNetworkInterfaces(URI... storeUrls) {
    List<String> paths =
        fields.optionalValue("paths") == null
            ? List.of()
            : fields.readTextList("paths", Formats.NIC, "[ens6, ens5]");
    if (!paths.isEmpty()) {
      for (URI store : storeUrls) {
        if (!"https".equals(store.getScheme())) {
          problems.add(
              fields.placeOf("paths"),
              "'paths' to a store without TLS",
              "endpoints that begin with https, or no paths");
          break;
        }
      }
    }
    return paths;
  }

  /**
   * Returns the configured credentials type, {@code instanceType} if none is configured, or null if
   * the value is invalid.
   */
  @Nullable String readCredentialsType(String instanceType, String staticType) {
    return fields.optionalValue("credentials") == null
        ? instanceType
        : fields.readOneOf("credentials", List.of(instanceType, staticType));
  }

  /**
   * Reports a problem if any store is not on loopback, because static credentials are allowed only
   * for a store on this machine.
   */
  void checkStoresAreLoopback(String credentialsLabel, URI... storeUrls) {
    for (URI store : storeUrls) {
      if (!isLoopback(store)) {
        problems.add(
            fields.placeOf("credentials"),
            credentialsLabel + " for a store that is not on this machine",
            "'credentials: instance': keys that never expire are for a lab on loopback");
        return;
      }
    }
  }
}

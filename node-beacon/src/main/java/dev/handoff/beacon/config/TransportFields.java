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

  static final URI METADATA = URI.create("http://169.254.169.254");

  private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[0-9.]+|\\[::1]");

  /** Reads a required URL. */
  URI url(String key) {
    return url(key, fields.text(key, Formats.ANY));
  }

  /** Reads a URL, with a default. */
  URI url(String key, URI otherwise) {
    String given = fields.optionalText(key, Formats.ANY);
    return given == null ? otherwise : url(key, given);
  }

  /** Reads a required store URL. */
  URI store(String key) {
    return requireTls(key, url(key));
  }

  /** Reads a store URL, with a default. */
  URI store(String key, URI otherwise) {
    return requireTls(key, url(key, otherwise));
  }

  /** Requires TLS for a remote store, because its responses decide what this machine runs. */
  private URI requireTls(String key, URI store) {
    if (problems.none() && "http".equals(store.getScheme()) && !isLoopback(store)) {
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

  private URI url(String key, String text) {
    try {
      URI url = new URI(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
      if (("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
          && url.getHost() != null) {
        return url;
      }
    } catch (URISyntaxException _) {
      // Reported below, with the expected format.
    }
    if (problems.none()) {
      String wrong = "'" + key + "' of the transport is not a URL";
      problems.add(fields.placeOf(key), wrong, "http://host:port or https://host");
    }
    return METADATA;
  }

  /** Reads {@code paths}. It requires TLS, because only TLS sockets are bound to an interface. */
  List<String> paths(URI... stores) {
    List<String> paths =
        fields.optional("paths") == null
            ? List.of()
            : fields.texts("paths", Formats.NIC, "[ens6, ens5]");
    if (!paths.isEmpty()) {
      for (URI store : stores) {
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

  /** Reads the credentials type. Defaults to the first; returns null if it is invalid. */
  @Nullable String credentials(String instance, String fixed) {
    return fields.optional("credentials") == null
        ? instance
        : fields.oneOf("credentials", List.of(instance, fixed));
  }

  /** Reports fixed credentials for a store that is not on this machine. */
  void requireLoopback(String what, URI... stores) {
    for (URI store : stores) {
      if (!isLoopback(store)) {
        problems.add(
            fields.placeOf("credentials"),
            what + " for a store that is not on this machine",
            "'credentials: instance': keys that never expire are for a lab on loopback");
        return;
      }
    }
  }
}

package dev.handoff.config;

import dev.handoff.events.spec.Monitor;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses addresses, CIDR blocks, endpoints and URLs. It never queries DNS. */
final class Networks {

  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
  private static final Pattern IPV6 = Pattern.compile("([23][0-9a-f]|f[cd])[0-9a-f]{2}:[0-9a-f:]+");
  private static final Pattern PRIVATE_NAME =
      Pattern.compile("(?i).*\\.(internal|local|localdomain|oraclevcn\\.com)");
  private static final Pattern BLOCK = Pattern.compile("([0-9A-Fa-f.:]+)/([0-9]{1,3})");
  private static final Pattern PREFIX_LIST = Pattern.compile("pl-\\S+");
  private static final Pattern ENDPOINT =
      Pattern.compile("([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):([0-9]{1,5})|([0-9]{1,5})");
  static final int MAX_PORT = 65_535;

  private final Problems problems;

  Networks(Problems problems) {
    this.problems = problems;
  }

  /**
   * A block in its canonical form, because route tables are searched for exactly this text. IPv6
   * has many spellings of one block; the one of RFC 5952, which clouds print, is returned. Any
   * other text stays as it is.
   */
  String destination(Fields fields, String key) {
    String text = fields.text(key, Formats.ANY);
    Matcher block = BLOCK.matcher(text);
    byte[] address = block.matches() ? bytes(block.group(1)) : null;
    int prefix = address == null ? 0 : Integer.parseInt(block.group(2));
    if (address == null || prefix > address.length * 8) {
      return text;
    }
    if (hasBitsBeyond(address, prefix)) {
      problems.add(
          fields.placeOf(key),
          Problems.quoted(text) + " has bits set beyond its prefix, so no route table shows it",
          "did you mean '" + canonical(address, prefix) + "'?");
      return text;
    }
    return canonical(address, prefix);
  }

  /** Whether route tables can show exactly this text as a destination. */
  static boolean isDestination(String text) {
    if (PREFIX_LIST.matcher(text).matches()) {
      return true;
    }
    Matcher block = BLOCK.matcher(text);
    byte[] address = block.matches() ? bytes(block.group(1)) : null;
    if (address == null) {
      return false;
    }
    int prefix = Integer.parseInt(block.group(2));
    return prefix <= address.length * 8 && canonical(address, prefix).equals(text);
  }

  /** Whether a destination is a single address. */
  static boolean isOneAddress(String destination) {
    Matcher block = BLOCK.matcher(destination);
    byte[] address = block.matches() ? bytes(block.group(1)) : null;
    return address != null && Integer.parseInt(block.group(2)) == address.length * 8;
  }

  /** Returns an IPv6 address as clouds print it. Any other text stays as it is. */
  static String canonical(String text) {
    byte[] address = bytes(text);
    return address == null || address.length == 4 || text.contains("%")
        ? text
        : canonical(address, 128).replace("/128", "");
  }

  /** Whether a text is a global or unique local IPv6 address, written as clouds print it. */
  static boolean isIpv6(String text) {
    return IPV6.matcher(text).matches() && isDestination(text + "/128");
  }

  /** Whether a host is on the internet, as far as its address or name tells. */
  static boolean isPublic(String host) {
    byte[] bytes = bytes(host);
    if (bytes == null) {
      return host.contains(".") && !PRIVATE_NAME.matcher(host).matches();
    }
    if (bytes.length > 4) {
      return (bytes[0] & 0xe0) == 0x20; // 2000::/3
    }
    InetAddress address = InetAddress.ofLiteral(host);
    boolean shared = bytes[0] == 100 && (bytes[1] & 0xc0) == 64; // 100.64.0.0/10, RFC 6598
    return !(shared
        || address.isSiteLocalAddress()
        || address.isLoopbackAddress()
        || address.isLinkLocalAddress());
  }

  private static String canonical(byte[] address, int prefix) {
    int[] first = new int[address.length];
    for (int i = 0; i < address.length; i++) {
      int kept = Math.clamp(prefix - 8L * i, 0, 8);
      first[i] = address[i] & 0xff & (0xff << (8 - kept));
    }
    String text =
        first.length == 4
            ? "%d.%d.%d.%d".formatted(first[0], first[1], first[2], first[3])
            : ipv6(first);
    return text + "/" + prefix;
  }

  /** RFC 5952: no leading zeros, and "::" for the first of the longest runs of zeros. */
  private static String ipv6(int[] bytes) {
    List<String> groups = new ArrayList<>();
    for (int i = 0; i < bytes.length; i += 2) {
      groups.add(Integer.toHexString(bytes[i] << 8 | bytes[i + 1]));
    }
    for (int length = groups.size(); length > 1; length--) {
      int from = Collections.indexOfSubList(groups, Collections.nCopies(length, "0"));
      if (from >= 0) {
        return String.join(":", groups.subList(0, from))
            + "::"
            + String.join(":", groups.subList(from + length, groups.size()));
      }
    }
    return String.join(":", groups);
  }

  private static byte @Nullable [] bytes(String literal) {
    if (!literal.contains(":") && !IPV4.matcher(literal).matches()) {
      return null;
    }
    try {
      return InetAddress.ofLiteral(literal).getAddress();
    } catch (IllegalArgumentException e) {
      return null; // the caller reports it with its place
    }
  }

  private static boolean hasBitsBeyond(byte[] address, int prefix) {
    for (int bit = prefix; bit < address.length * 8; bit++) {
      if ((address[bit / 8] >> (7 - bit % 8) & 1) != 0) {
        return true;
      }
    }
    return false;
  }

  static boolean isUrl(String text) {
    try {
      URI uri = new URI(text);
      boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
      return web && uri.getHost() != null && uri.getPort() <= MAX_PORT;
    } catch (URISyntaxException e) {
      return false; // the caller reports it with its place
    }
  }

  /** {@code host:port}, or a port alone for this machine. */
  Monitor.Check.@Nullable Tcp optionalEndpoint(Fields fields, String key) {
    String text = fields.optionalArgument(key);
    if (text == null || text.isEmpty()) {
      return null;
    }
    return endpoint(fields.placeOf(key), text);
  }

  /** {@code host:port}, or a port alone for this machine. */
  Monitor.Check.Tcp endpoint(Place place, String text) {
    Matcher endpoint = ENDPOINT.matcher(text);
    String port = "0";
    String host = "127.0.0.1";
    if (endpoint.matches()) {
      port = endpoint.group(3) == null ? endpoint.group(2) : endpoint.group(3);
      host = endpoint.group(3) == null ? endpoint.group(1) : host;
    }
    int number = Integer.parseInt(port);
    if (number < 1 || number > MAX_PORT) {
      problems.add(
          place,
          Problems.quoted(text) + " is not an endpoint",
          "host:port, or a port alone for this machine, from 1 to " + MAX_PORT);
    }
    return new Monitor.Check.Tcp(host.replaceAll("[\\[\\]]", ""), number);
  }
}

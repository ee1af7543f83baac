package dev.handoff.config;

import dev.handoff.events.spec.Monitor;
import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressNetwork.IPAddressGenerator;
import inet.ipaddr.IPAddressString;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/** Parses addresses, CIDR blocks, endpoints and URLs. It never queries DNS. */
public final class Networks {

  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

  /** An IPv4 address in dotted decimal, without leading zeros. */
  public static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

  private static final Pattern IPV6 = Pattern.compile("([23][0-9a-f]|f[cd])[0-9a-f]{2}:[0-9a-f:]+");
  private static final Pattern PRIVATE_NAME =
      Pattern.compile("(?i).*\\.(internal|local|localdomain|oraclevcn\\.com)");
  private static final Pattern CIDR_BLOCK = Pattern.compile("([0-9A-Fa-f.:]+)/([0-9]{1,3})");
  private static final Pattern PREFIX_LIST = Pattern.compile("pl-\\S+");
  private static final Pattern ENDPOINT =
      Pattern.compile("([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):([0-9]{1,5})|([0-9]{1,5})");
  private static final String GLOBAL_IPV6 = "2000::/3";

  /** The private (RFC 1918), shared (RFC 6598), loopback and link-local blocks. */
  private static final List<String> NOT_PUBLIC_IPV4 =
      List.of(
          "10.0.0.0/8",
          "172.16.0.0/12",
          "192.168.0.0/16",
          "100.64.0.0/10",
          "127.0.0.0/8",
          "169.254.0.0/16");

  static final int MAX_PORT = 65_535;

  private final Problems problems;

  Networks(Problems problems) {
    this.problems = problems;
  }

  /**
   * Reads a route's destination, and returns a CIDR block in canonical form, because route tables
   * are searched for exactly this text. For IPv6 that is the form of RFC 5952, which the clouds
   * use. Any text that is not a valid block is returned unchanged.
   */
  String readRouteDestination(Fields fields, String key) {
    String text = fields.readText(key, Formats.ANY);
    CidrBlock block = CidrBlock.parse(text);
    if (block == null) {
      return text;
    }
    if (block.hasBitsBeyondPrefix()) {
      problems.add(
          fields.placeOf(key),
          Problems.quote(text) + " has bits set beyond its prefix, so no route table shows it",
          "did you mean '" + block.toCanonicalString() + "'?");
      return text;
    }
    return block.toCanonicalString();
  }

  /**
   * Returns whether the text is a destination exactly as route tables show it: a prefix list id, or
   * a CIDR block in canonical form.
   */
  static boolean isCanonicalDestination(String text) {
    if (PREFIX_LIST.matcher(text).matches()) {
      return true;
    }
    CidrBlock block = CidrBlock.parse(text);
    return block != null && block.toCanonicalString().equals(text);
  }

  /**
   * Returns whether a route's destination covers a single address, that is, an IPv4 /32 or IPv6
   * /128 block.
   */
  static boolean isSingleAddress(String destination) {
    CidrBlock block = CidrBlock.parse(destination);
    return block != null && block.prefix() == block.address().getBitCount();
  }

  /**
   * Returns an IPv6 address in the canonical form that the clouds use. Any other text is returned
   * unchanged.
   */
  static String canonicalizeIpv6(String text) {
    IPAddress address = parseAddress(text);
    return address == null || address.isIPv4() || text.contains("%")
        ? text
        : address.toCanonicalString();
  }

  /** Returns whether the text is a global or unique local IPv6 address in canonical form. */
  static boolean isCanonicalSubnetIpv6(String text) {
    return IPV6.matcher(text).matches() && isCanonicalDestination(text + "/128");
  }

  /** Returns whether a host appears to be on the internet, judging only by its address or name. */
  static boolean isPublicHost(String host) {
    IPAddress address = parseAddress(host);
    if (address == null) {
      return host.contains(".") && !PRIVATE_NAME.matcher(host).matches();
    }
    return address.isIPv6()
        ? blockContains(GLOBAL_IPV6, address)
        : NOT_PUBLIC_IPV4.stream().noneMatch(block -> blockContains(block, address));
  }

  /**
   * Returns whether a CIDR block contains an IP address. Returns false if either argument is
   * malformed.
   */
  public static boolean contains(String block, String addressLiteral) {
    IPAddress address = parseAddress(addressLiteral);
    return address != null && CidrBlock.parse(block) != null && blockContains(block, address);
  }

  private static boolean blockContains(String block, IPAddress address) {
    return new IPAddressString(block).getAddress().contains(address);
  }

  /**
   * Parses an IP address, or returns null if the text is not an address. This uses the JDK's
   * parser, because the IPAddress library also accepts ranges and wildcards, and reads {@code
   * 010.0.0.1} as {@code 8.0.0.1}.
   */
  private static @Nullable IPAddress parseAddress(String literal) {
    if (!literal.contains(":") && !IPV4.matcher(literal).matches()) {
      return null;
    }
    try {
      return new IPAddressGenerator().from(InetAddress.ofLiteral(literal).getAddress());
    } catch (IllegalArgumentException e) {
      // Leave reporting the malformed address to the caller, which knows its position in the file.
      return null;
    }
  }

  /** A CIDR block as the user wrote it. The address may have bits set beyond the prefix length. */
  private record CidrBlock(IPAddress address, int prefix) {

    /** Parses a CIDR block, or returns null if the text is malformed. */
    static @Nullable CidrBlock parse(String text) {
      Matcher parts = CIDR_BLOCK.matcher(text);
      IPAddress address = parts.matches() ? Networks.parseAddress(parts.group(1)) : null;
      if (address == null) {
        return null;
      }
      int prefix = Integer.parseInt(parts.group(2));
      return prefix > address.getBitCount() ? null : new CidrBlock(address, prefix);
    }

    boolean hasBitsBeyondPrefix() {
      return !address.includesZeroHost(prefix);
    }

    /** Formats the block with its host bits cleared. An IPv6 block is formatted as in RFC 5952. */
    String toCanonicalString() {
      return address.toPrefixBlock(prefix).toCanonicalString();
    }
  }

  static boolean isHttpUrl(String text) {
    try {
      URI uri = new URI(text);
      boolean hasHttpScheme = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
      return hasHttpScheme && uri.getHost() != null && uri.getPort() <= MAX_PORT;
    } catch (URISyntaxException e) {
      // Leave reporting the malformed URL to the caller, which knows its position in the file.
      return false;
    }
  }

  /**
   * Reads an endpoint, written as {@code host:port} or as a port on localhost. Returns null if the
   * key is missing, or if its value is not text or a number, which is reported as a problem.
   */
  Monitor.Check.@Nullable Tcp readOptionalEndpoint(Fields fields, String key) {
    Node node = fields.optionalValue(key);
    String text =
        node == null
            ? null
            : new Scalars(problems)
                .readScalarValue(node, fields.describeKey(key), "text or a number");
    if (text == null) {
      return null;
    }
    return parseEndpoint(fields.placeOf(key), text);
  }

  /**
   * Parses an endpoint, written as {@code host:port} or as a port on localhost. Reports a problem
   * if the text is malformed.
   */
  Monitor.Check.Tcp parseEndpoint(Place place, String text) {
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
          Problems.quote(text) + " is not an endpoint",
          "host:port, or a port alone for this machine, from 1 to " + MAX_PORT);
    }
    return Monitor.Check.Tcp.connectOnly(host.replaceAll("[\\[\\]]", ""), number);
  }
}

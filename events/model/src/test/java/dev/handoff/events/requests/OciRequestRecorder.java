package dev.handoff.events.requests;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records the form of what one part of an installation asks of Oracle Cloud: the operation, the
 * names of parameters, headers and members of the body, and which resources of the installation it
 * is about. Values are left out, so that each form is recorded once.
 *
 * @param role who asks: controller, node or operator
 * @param names identifiers that a policy names, such as the OCID of a node's own stream, and what
 *     the policy's file has in their place, such as {@code ${stream}}
 */
public record OciRequestRecorder(String role, Map<String, String> names) {

  private static final RequestLog LOG = new RequestLog("oci");

  /** The kind of resource that an identifier belongs to. */
  private static final Pattern OCID = Pattern.compile("\"ocid1\\.([a-z0-9]+)\\.");

  private static final String ANY = "*";

  /** Copies the names. */
  public OciRequestRecorder {
    names = Map.copyOf(names);
  }

  /**
   * Records a request.
   *
   * @param target path and query as they were sent
   * @param headers their names
   */
  public void record(String method, URI target, Collection<String> headers, String body) {
    String path = path(target.getRawPath());
    String service = service(path);
    Set<String> members = new TreeSet<>();
    Set<String> references = new TreeSet<>();
    boolean own = path.endsWith("/actions/invoke") || service.equals("objectstorage");
    if (!own && !body.isEmpty()) {
      members("", JsonParser.parseString(body), members);
      Matcher ocid = OCID.matcher(body);
      while (ocid.find()) {
        references.add(ocid.group(1));
      }
    }
    JsonObject line = new JsonObject();
    line.addProperty("cloud", "oci");
    line.addProperty("role", role);
    line.addProperty("service", service);
    line.addProperty("operation", method + " " + path);
    line.add("query", array(query(target.getRawQuery())));
    line.add("headers", array(lowerCase(headers)));
    line.add("body", array(members));
    line.add("references", array(references));
    LOG.add(line);
  }

  /** Without what differs from test to test: identifiers, and names of objects and namespaces. */
  private String path(String raw) {
    String[] parts = raw.split("/", -1);
    boolean storage = parts.length > 4 && parts[1].equals("n");
    for (int i = 1; i < parts.length; i++) {
      boolean free = storage && (i == 2 || i == 6);
      String part = named(URLDecoder.decode(parts[i], StandardCharsets.UTF_8), free);
      parts[i] = part.replace("/", "%2F");
    }
    return String.join("/", parts);
  }

  private String named(String part, boolean free) {
    for (Map.Entry<String, String> name : names.entrySet()) {
      if (part.equals(name.getKey()) || part.startsWith(name.getKey() + "/")) {
        return name.getValue() + part.substring(name.getKey().length());
      }
    }
    return free || part.startsWith("ocid1.") ? ANY : part;
  }

  private static String service(String path) {
    String[] parts = path.split("/", -1);
    return switch (parts[1]) {
      case "n" -> "objectstorage";
      case "20160918" -> "core";
      case "20180418" -> "streaming";
      case "20180401" -> "monitoring";
      case "20181201" -> parts[2].matches("topics|subscriptions") ? "ons" : "functions";
      default -> "unknown";
    };
  }

  private static Set<String> query(String raw) {
    Set<String> members = new TreeSet<>();
    for (String member : raw == null ? new String[0] : raw.split("&", -1)) {
      members.add(URLDecoder.decode(member.split("=", 2)[0], StandardCharsets.UTF_8));
    }
    return members;
  }

  private static Set<String> lowerCase(Collection<String> headers) {
    Set<String> all = new TreeSet<>();
    headers.forEach(header -> all.add(header.toLowerCase(Locale.ROOT)));
    return all;
  }

  /** Adds the path of each member, such as {@code routeRules[].destination}. */
  private static void members(String path, JsonElement element, Set<String> into) {
    if (element instanceof JsonObject object) {
      String prefix = path.isEmpty() ? "" : path + ".";
      object.entrySet().forEach(each -> members(prefix + each.getKey(), each.getValue(), into));
    } else if (element instanceof JsonArray array) {
      array.forEach(each -> members(path + "[]", each, into));
    }
    if (!path.isEmpty()) {
      into.add(path);
    }
  }

  private static JsonArray array(Set<String> names) {
    JsonArray array = new JsonArray();
    names.forEach(array::add);
    return array;
  }
}

package dev.handoff.installation.oci;

import com.google.gson.Gson;
import dev.handoff.installation.Recordings;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A request to the local OCI server, as written by {@code OciRequestRecorder}.
 *
 * @param role who asked: controller, node or operator; "controller moving KIND" has no other rights
 *     to addresses
 * @param operation method and path; {@code *} is any identifier, <code>${…}</code> one that a
 *     policy names
 * @param references kinds of resources whose OCIDs are in the body
 */
record RecordedRequest(
    String role,
    String service,
    String operation,
    Set<String> query,
    Set<String> headers,
    Set<String> body,
    Set<String> references) {

  /** Maps path segments to policy variables. */
  static final Map<String, String> TARGETS =
      Map.of(
          "b", "target.bucket.name",
          "o", "target.object.name",
          "streams", "target.stream.id",
          "functions", "target.function.id");

  /** Returns all distinct recorded requests. */
  static List<RecordedRequest> all() {
    return Recordings.of("oci").stream()
        .map(line -> new Gson().fromJson(line, RecordedRequest.class))
        .distinct()
        .sorted(Comparator.comparing(RecordedRequest::toString))
        .toList();
  }

  /**
   * Returns the operation of Oracle's API that this request calls.
   *
   * @throws AssertionError if there is none
   */
  ApiOperation in(ServiceModel services) {
    return services
        .find(method(), path())
        .orElseThrow(() -> new AssertionError("no service has an operation for " + this));
  }

  String method() {
    return operation.split(" ", 2)[0];
  }

  String path() {
    return operation.split(" ", 2)[1];
  }

  /** Converts this to an authorization request for the installation of {@link OciPolicies}. */
  ApiCall as(String name) {
    return new ApiCall(
        subject(),
        name,
        PermissionTable.askedBy(name, parts()),
        service.equals("core") ? OciPolicies.NETWORK : OciPolicies.HOME,
        variables());
  }

  private String subject() {
    return switch (role.split(" ", 2)[0]) {
      case "controller" -> OciPolicies.CONTROLLER;
      case "node" -> OciPolicies.NODE;
      case "operator" -> OciPolicies.PEOPLE;
      default -> throw new IllegalArgumentException("unknown role " + role);
    };
  }

  /** The files that give this role its rights, as the Terraform modules install them. */
  List<String> policies() {
    return switch (role) {
      case "controller" ->
          List.of("function", "private-ips", "public-ips", "routes", "ipv6s", "fence");
      case "controller moving private-ip" -> List.of("function", "private-ips");
      case "controller moving public-ip" -> List.of("function", "private-ips", "public-ips");
      case "controller moving route" -> List.of("function", "routes");
      case "controller moving ipv6" -> List.of("function", "ipv6s");
      case "node" -> List.of("node", "peers");
      case "operator" -> List.of("viewer", "operator");
      default -> throw new IllegalArgumentException("unknown role " + role);
    };
  }

  private Set<String> parts() {
    List<String> parts = new ArrayList<>();
    query.forEach(each -> parts.add("query " + each));
    headers.forEach(each -> parts.add("header " + each));
    body.forEach(each -> parts.add("body " + each));
    references.forEach(each -> parts.add("to " + each));
    return Set.copyOf(parts);
  }

  private Map<String, String> variables() {
    Map<String, String> variables = new HashMap<>();
    String[] path = path().split("/", -1);
    for (int i = 1; i + 1 < path.length; i++) {
      String target = TARGETS.get(path[i]);
      if (target != null) {
        String value = URLDecoder.decode(path[i + 1], StandardCharsets.UTF_8);
        variables.put(target, OciPolicies.filled(value));
      }
    }
    return variables;
  }

  @Override
  public String toString() {
    return role + ": " + operation + " " + query + " " + body + " " + headers + " " + references;
  }
}

package dev.handoff.installation.oci;

import dev.handoff.testing.oci.OciRequest;
import dev.handoff.testing.oci.Principal;
import dev.handoff.testing.oci.Tenancy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides each request to a {@link Tenancy} by the policies that exist there, and by Oracle's
 * tables in {@code permissions.yaml}. All compartments are children of the root.
 */
public final class TenancyIam implements Predicate<OciRequest> {

  private static final Pattern OCID = Pattern.compile("ocid1\\.[a-z0-9]+\\.[\\w.-]+");
  private static final Map<String, String> VERBS =
      Map.of("POST", "Create", "GET", "Get", "PUT", "Update", "DELETE", "Delete");

  private final ServiceModel services = new ServiceModel();
  private final Tenancy tenancy;
  private final List<PolicyStatement> installers;
  private final Set<ApiCall> ofInstaller = ConcurrentHashMap.newKeySet();
  private final Set<String> refusals = ConcurrentHashMap.newKeySet();

  /**
   * @param installers the statements for the group of the tenancy's user
   */
  public TenancyIam(Tenancy tenancy, List<String> installers) {
    this.tenancy = tenancy;
    this.installers = installers.stream().map(TenancyIam::parse).toList();
  }

  private static PolicyStatement parse(String text) {
    return PolicyStatement.of(
        text, text.replace(" in tenancy", " in compartment id " + Principal.TENANCY));
  }

  @Override
  public boolean test(OciRequest request) {
    String operation = operation(request);
    boolean installer = request.caller().equals(tenancy.installer.ocid());
    List<String> subjects =
        installer
            ? List.of(installers.getFirst().subject())
            : tenancy.groupsOf(request.caller()).stream()
                .map(name -> "dynamic-group " + name)
                .toList();
    List<PolicyStatement> statements =
        installer ? installers : tenancy.statements().map(TenancyIam::parse).toList();
    Optional<String> compartment = compartment(request);
    if (compartment.isEmpty()) {
      return true; // The service answers that it does not exist.
    }
    for (String subject : subjects) {
      ApiCall call;
      try {
        call =
            new ApiCall(
                subject,
                operation,
                PermissionTable.askedBy(operation, parts(request)),
                compartment.get(),
                variables(request));
      } catch (IllegalArgumentException e) {
        refusals.add(e.getMessage());
        return false;
      }
      if (installer) {
        ofInstaller.add(call);
      }
      if (allows(statements, call)) {
        return true;
      }
    }
    refusals.add(operation + " in " + compartment.get() + " by " + request.caller());
    return false;
  }

  /** A compartment inherits what is granted in the root. */
  private static boolean allows(List<PolicyStatement> statements, ApiCall call) {
    Policy policy = new Policy(statements);
    List<String> missing = policy.refused(call);
    return policy.allows(
        new ApiCall(
            call.subject(),
            call.operation(),
            Set.copyOf(missing),
            Principal.TENANCY,
            call.variables()));
  }

  /** Returns the calls that were refused so far. */
  public Set<String> refusals() {
    return new TreeSet<>(refusals);
  }

  /** Returns the installer's statements for which a weaker verb, or nothing, would have done. */
  public List<String> tooWide() {
    Policy all = new Policy(installers);
    return installers.stream()
        .filter(statement -> {
          Policy less = all.replacing(statement, statement.narrowed().values().stream());
          return ofInstaller.stream().allMatch(call -> allows(less.statements(), call));
        })
        .map(PolicyStatement::name)
        .toList();
  }

  /** For services whose SDK we do not have, the name follows from the method and the collection. */
  private String operation(OciRequest request) {
    String path = request.target().getRawPath().replaceFirst("/$", "");
    return services
        .find(request.method(), path)
        .map(ApiOperation::name)
        .orElseGet(() -> {
          String collection =
              Stream.of(path.split("/", -1))
                  .filter(part -> part.matches("[A-Za-z]+"))
                  .toList()
                  .getLast();
          String kind = collection.replaceFirst("ies$", "ys").replaceFirst("s$", "");
          return VERBS.get(request.method())
              + kind.substring(0, 1).toUpperCase(Locale.ROOT)
              + kind.substring(1);
        });
  }

  /** The compartment of the resource in the path, or else the one that the request names. */
  private Optional<String> compartment(OciRequest request) {
    List<String> path = request.path();
    if (path.getFirst().equals("n") && path.size() > 3 && !path.get(3).isEmpty()) {
      return tenancy.compartmentOf("b/" + path.get(3));
    }
    Optional<String> addressed = ocids(request.target().getPath()).findFirst();
    if (addressed.isPresent()) {
      return addressed.get().equals(Principal.TENANCY)
          ? addressed
          : tenancy.compartmentOf(addressed.get());
    }
    if (request.text().startsWith("{") && request.json().has("compartmentId")) {
      return Optional.of(request.json().get("compartmentId").getAsString());
    }
    return ocids(request.target().getQuery() + " " + request.text())
        .flatMap(id ->
            id.matches("ocid1.(compartment|tenancy).*")
                ? Stream.of(id)
                : tenancy.compartmentOf(id).stream())
        .findFirst();
  }

  private static Stream<String> ocids(String text) {
    return OCID.matcher(text).results().map(MatchResult::group);
  }

  private static Set<String> parts(OciRequest request) {
    Set<String> parts = new HashSet<>();
    request.headers().keySet().forEach(name -> parts.add("header " + name));
    ocids(request.text()).forEach(id -> parts.add("to " + id.split("\\.", -1)[1]));
    return parts;
  }

  private static Map<String, String> variables(OciRequest request) {
    Map<String, String> variables = new HashMap<>();
    List<String> path = request.path();
    for (int i = 0; i + 1 < path.size(); i++) {
      String target = RecordedRequest.TARGETS.get(path.get(i));
      if (target != null) {
        variables.put(target, path.get(i + 1));
      }
    }
    return variables;
  }
}

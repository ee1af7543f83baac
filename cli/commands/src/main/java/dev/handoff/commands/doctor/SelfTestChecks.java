package dev.handoff.commands.doctor;

import dev.handoff.commands.installation.InvocationResult;
import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.dispatch.DoctorReport;
import dev.handoff.dispatch.Permission;
import dev.handoff.dispatch.Permission.Decision;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the result of the controller function's self-test, in which the function reports its
 * version and tests its own permissions.
 *
 * @param cloudName the cloud's name, for messages
 * @param cliVersion the CLI version, or null if the CLI runs from an unpackaged build
 * @param logLocation the location of the function's log
 * @param permissionFix the fix to suggest if the cloud denies one of the function's calls
 */
record SelfTestChecks(
    String cloudName, @Nullable String cliVersion, String logLocation, String permissionFix) {

  /** The payload that asks the controller function to run its self-test. */
  static final String EVENT = "{\"doctor\": {}}";

  private static final String AREA = "function";
  private static final String PERMISSIONS = "permissions";

  /**
   * Returns the check results for an invocation of the function with the self-test {@link #EVENT}.
   */
  List<Check> checkInvocation(InvocationResult invocation) {
    return switch (invocation) {
      case InvocationResult.NotInvoked(String why, boolean forbidden) when forbidden ->
          List.of(
              Check.warn(
                  PERMISSIONS,
                  "the function's permissions were not checked: " + why,
                  "only the function can check them; run this with operator permissions"));
      case InvocationResult.NotInvoked notInvoked ->
          List.of(Check.fail(PERMISSIONS, notInvoked.reason(), "no command would reach it either"));
      case InvocationResult.Indeterminate indeterminate ->
          List.of(Check.fail(PERMISSIONS, indeterminate.reason(), "read its log " + logLocation));
      case InvocationResult.Answered(String payload) -> checkResponse(payload);
    };
  }

  private List<Check> checkResponse(String payload) {
    try {
      return checkReport(Json.read(payload, DoctorReport.class));
    } catch (MalformedMessageException e) {
      return List.of(
          parseRefusalReason(payload)
              .map(why -> Check.fail(PERMISSIONS, why, "regenerate the deployment file"))
              .orElseGet(() ->
                  Check.fail(
                      PERMISSIONS,
                      "this version cannot parse its response: " + e.getMessage(),
                      "bring the function and this command line to the same version")));
    }
  }

  /**
   * Returns the reason why the function refused the self-test, or empty if the payload is not a
   * refusal. An installation on Oracle Cloud has two functions, and only one of them accepts a
   * self-test.
   */
  private static Optional<String> parseRefusalReason(String payload) {
    try {
      return Json.read(payload, Reply.class) instanceof Reply.Refused(String why)
          ? Optional.of(why)
          : Optional.empty();
    } catch (MalformedMessageException _) {
      return Optional.empty();
    }
  }

  private List<Check> checkReport(DoctorReport report) {
    List<Check> checks = new ArrayList<>();
    if (cliVersion != null && !report.version().isEmpty() && !cliVersion.equals(report.version())) {
      checks.add(
          Check.warn(
              AREA,
              "it is version " + report.version() + ", and this command line " + cliVersion,
              "bring both to the same version"));
    }
    report
        .unreadable()
        .forEach((cluster, why) ->
            checks.add(
                Check.fail(
                    PERMISSIONS,
                    cluster + ": the function cannot read its record: " + why,
                    "follow that advice, or else check that it may read the table")));
    report
        .permissions()
        .forEach((cluster, permissions) -> checks.addAll(checkPermissions(cluster, permissions)));
    return checks;
  }

  private List<Check> checkPermissions(String cluster, List<Permission> permissions) {
    List<Check> checks = new ArrayList<>();
    for (Permission permission : permissions) {
      String callDescription =
          "%s: %s on %s".formatted(cluster, permission.call(), permission.on());
      switch (permission.decision()) {
        case REFUSED ->
            checks.add(
                Check.fail(
                    PERMISSIONS,
                    callDescription + " is refused to the function",
                    permissionFix + ": " + permission.detail()));
        case RELEASE_REFUSED ->
            checks.add(
                Check.warn(
                    PERMISSIONS,
                    callDescription + " is refused to the function; failovers do not need it",
                    "'handoff destroy --addresses release' does: install the policy 'release', see"
                        + " docs/reference/permissions.md: "
                        + permission.detail()));
        case UNCLEAR ->
            checks.add(
                Check.warn(
                    PERMISSIONS,
                    callDescription + " could not be tried: " + permission.detail(),
                    "check that it exists and matches the spec"));
        case PERMITTED, NOT_TRIED -> {
          // Add no result for each of these calls, because they are summarized after the loop.
        }
      }
    }
    if (checks.isEmpty()) {
      checks.add(
          Check.ok(
              PERMISSIONS,
              "%s: %s permits the function all %d calls that could be tried"
                  .formatted(
                      cluster,
                      cloudName,
                      filterByDecision(Decision.PERMITTED, permissions).size())));
    }
    List<Permission> notTried = filterByDecision(Decision.NOT_TRIED, permissions);
    if (!notTried.isEmpty()) {
      checks.add(warningForUntestedCalls(cluster, notTried));
    }
    return checks;
  }

  private static List<Permission> filterByDecision(
      Decision decision, List<Permission> permissions) {
    return permissions.stream().filter(permission -> permission.decision() == decision).toList();
  }

  /**
   * Returns a single warning that lists the API calls that the self-test skipped, because only a
   * real move can test them.
   */
  private Check warningForUntestedCalls(String cluster, List<Permission> permissions) {
    return Check.warn(
        PERMISSIONS,
        "%s: not known whether %s permits %s on %s: %s"
            .formatted(
                cluster,
                cloudName,
                joinDistinct(permissions.stream().map(Permission::call)),
                joinDistinct(permissions.stream().map(Permission::on)),
                joinDistinct(permissions.stream().map(Permission::detail))),
        "move the group once while you watch: 'handoff standby NODE', then 'handoff online NODE'");
  }

  private static String joinDistinct(Stream<String> values) {
    return values.distinct().collect(Collectors.joining(", "));
  }
}

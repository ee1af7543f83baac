package dev.handoff.console.doctor;

import dev.handoff.console.installation.InvocationResult;
import dev.handoff.controller.Operator.Reply;
import dev.handoff.dispatch.DoctorReport;
import dev.handoff.dispatch.Permission;
import dev.handoff.dispatch.Permission.Ruling;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the function says of itself, and of what it is permitted.
 *
 * @param cloud who permits
 * @param version of this command line; null if it was not packaged
 * @param log where the function's log is
 * @param remedy of a call that is refused
 */
record SelfTestChecks(String cloud, @Nullable String version, String log, String remedy) {

  /** What it is asked with. */
  static final String EVENT = "{\"doctor\": {}}";

  private static final String AREA = "function";
  private static final String PERMISSIONS = "permissions";

  /** Judges its answer to {@link #EVENT}. */
  List<Check> of(InvocationResult invocation) {
    return switch (invocation) {
      case InvocationResult.NotInvoked(String why, boolean forbidden) when forbidden ->
          List.of(
              Check.warn(
                  PERMISSIONS,
                  "the function was not asked what it may do: " + why,
                  "only it can say; let somebody who may command run this"));
      case InvocationResult.NotInvoked not ->
          List.of(Check.fail(PERMISSIONS, not.why(), "no command would reach it either"));
      case InvocationResult.Indeterminate doubtful ->
          List.of(Check.fail(PERMISSIONS, doubtful.why(), "read its log " + log));
      case InvocationResult.Answered(String payload) -> answered(payload);
    };
  }

  private List<Check> answered(String payload) {
    try {
      return said(Json.read(payload, DoctorReport.class));
    } catch (MalformedEvent e) {
      return List.of(
          refusal(payload)
              .map(why ->
                  Check.fail(PERMISSIONS, why, "write the description of the installation anew"))
              .orElseGet(() ->
                  Check.fail(
                      PERMISSIONS,
                      "its answer is none that this version understands: " + e.getMessage(),
                      "bring the function and this command line to the same version")));
    }
  }

  /** What a function says that accepts no checks: on Oracle Cloud there are two. */
  private static Optional<String> refusal(String payload) {
    try {
      return Json.read(payload, Reply.class) instanceof Reply.Refused(String why)
          ? Optional.of(why)
          : Optional.empty();
    } catch (MalformedEvent _) {
      return Optional.empty();
    }
  }

  private List<Check> said(DoctorReport checkup) {
    List<Check> checks = new ArrayList<>();
    if (version != null && !checkup.version().isEmpty() && !version.equals(checkup.version())) {
      checks.add(
          Check.warn(
              AREA,
              "it is version " + checkup.version() + ", and this command line " + version,
              "bring both to the same version"));
    }
    checkup
        .unreadable()
        .forEach((cluster, why) ->
            checks.add(
                Check.fail(
                    PERMISSIONS,
                    cluster + ": the function cannot read its record: " + why,
                    "may it read the table? Else restore the record from a backup")));
    checkup
        .permissions()
        .forEach((cluster, permissions) -> checks.addAll(permissions(cluster, permissions)));
    return checks;
  }

  private List<Check> permissions(String cluster, List<Permission> permissions) {
    List<Check> checks = new ArrayList<>();
    for (Permission permission : permissions) {
      String what = "%s: %s on %s".formatted(cluster, permission.call(), permission.on());
      switch (permission.ruling()) {
        case REFUSED ->
            checks.add(
                Check.fail(
                    PERMISSIONS,
                    what + " is refused to the function",
                    remedy + ": " + permission.detail()));
        case RELEASE_REFUSED ->
            checks.add(
                Check.warn(
                    PERMISSIONS,
                    what + " is refused to the function; failovers do not need it",
                    "'handoff destroy --addresses release' does: install the policy 'release', see"
                        + " docs/permissions.md: "
                        + permission.detail()));
        case UNCLEAR ->
            checks.add(
                Check.warn(
                    PERMISSIONS,
                    what + " could not be tried: " + permission.detail(),
                    "is it there, and spelt as in the spec?"));
        case PERMITTED, NOT_TRIED -> {
          // Summed up below.
        }
      }
    }
    if (checks.isEmpty()) {
      checks.add(
          Check.ok(
              PERMISSIONS,
              "%s: %s permits the function all %d calls that could be tried"
                  .formatted(cluster, cloud, with(Ruling.PERMITTED, permissions).size())));
    }
    List<Permission> notTried = with(Ruling.NOT_TRIED, permissions);
    if (!notTried.isEmpty()) {
      checks.add(notTried(cluster, notTried));
    }
    return checks;
  }

  private static List<Permission> with(Ruling ruling, List<Permission> permissions) {
    return permissions.stream().filter(permission -> permission.ruling() == ruling).toList();
  }

  /** One line for all calls that only a real move can try. */
  private Check notTried(String cluster, List<Permission> permissions) {
    return Check.warn(
        PERMISSIONS,
        "%s: not known whether %s permits %s on %s: %s"
            .formatted(
                cluster,
                cloud,
                joined(permissions.stream().map(Permission::call)),
                joined(permissions.stream().map(Permission::on)),
                joined(permissions.stream().map(Permission::detail))),
        "move the group once while you watch: 'handoff standby NODE', then 'handoff online NODE'");
  }

  private static String joined(Stream<String> words) {
    return words.distinct().collect(Collectors.joining(", "));
  }
}

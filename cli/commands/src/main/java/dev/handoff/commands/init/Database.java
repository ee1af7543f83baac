package dev.handoff.commands.init;

import dev.handoff.importer.draft.KnownDatabase;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The databases that {@code handoff init} recognises by the names of their systemd units.
 *
 * <p>A replicated database runs on all nodes, and Handoff must neither stop nor restart it. Its
 * unit therefore does not become a service of the group. Instead, the group follows a check that
 * passes only on the primary. A server unit's name does not show whether there are replicas, so the
 * user is asked.
 */
enum Database {
  POSTGRESQL(KnownDatabase.POSTGRESQL, "etcd", List.of(Election.PATRONI)),
  REDIS(KnownDatabase.REDIS, "", List.of(Election.SENTINEL, Election.BY_HAND)),
  MYSQL(KnownDatabase.MYSQL, "", List.of());

  private static final String NO_REPLICAS = "none";

  private static final String POSTGRESQL_RECOVERY_COMMENT =
      """
      # Debian's unit counts as active after 60 s of a recovery, unless you set pg_ctl_options = '-t 3600'.
      # See 'What if a start is slow?' in 'handoff manual monitors'.
      """;

  private static final String TIMEOUTS_YAML =
      """
      # A recovery after a crash can take minutes. In return, a start that hangs delays a failover this long.
      start-timeout: 5m
      # The database gets this long to save its data before it is killed. In return, a hung database delays
      # a failover this long, and self-fencing needs a heartbeat.timeout that is even longer.
      stop-timeout: 90s
      """;

  /**
   * A mechanism that elects a database's primary, with the check by which Handoff finds the
   * primary.
   *
   * @param optionValue the value of {@code --elected-by} that selects this mechanism
   * @param primaryCheck the YAML value of the group's {@code follows} key
   * @param note advice to show the user after the files are written
   */
  record Election(String optionValue, String description, String primaryCheck, String note) {

    private static final String REDIS_CHECK = "/usr/lib/handoff-beacon/redis-is-primary";
    private static final String REDIS_NOTE =
        "Redis must accept clients at the address that moves. 'bind 0.0.0.0' does that; a list of the node's own addresses may not.";

    static final Election PATRONI =
        new Election(
            "patroni",
            "Patroni",
            "{http: {url: \"http://127.0.0.1:8008/primary\", body: '\"state\": \"running\"'}, interval: 200ms}",
            "Patroni is asked on port 8008 of 127.0.0.1. If its REST API does not listen there, correct 'follows' in cluster.yaml.");
    static final Election SENTINEL =
        new Election(
            "sentinel", "a Sentinel on each node", "{command: [" + REDIS_CHECK + "]}", REDIS_NOTE);
    static final Election BY_HAND =
        new Election(
            "hand",
            "a person, with REPLICAOF",
            "{command: [" + REDIS_CHECK + ", --no-sentinel]}",
            REDIS_NOTE);

    static Election forCheckProgram(String program) {
      return new Election(
          program,
          "",
          "{command: [" + program + "]}",
          "Install %s on each node, writable only by root. It runs every second, and must exit with 0 only on the primary."
              .formatted(program));
    }

    /**
     * Returns a copy whose check reads the configuration file of a non-default Redis instance, or
     * this election if none of the units is such an instance. Debian names the unit of an instance
     * {@code redis-server@NAME}, and Redis's own installer names it {@code redis_PORT}.
     */
    Election withRedisInstanceFrom(List<String> units) {
      for (String unit : units) {
        String name = unit.replaceFirst("\\.service$", "");
        String configFile =
            name.replaceFirst("^(redis|valkey)-server@([\\w.-]+)$", "/etc/$1/$1-$2.conf")
                .replaceFirst("^redis_([0-9]+)$", "/etc/redis/$1.conf");
        if (!configFile.equals(name)) {
          String checkWithConfig =
              primaryCheck.replace(REDIS_CHECK, REDIS_CHECK + ", --config, " + configFile);
          return new Election(optionValue, description, checkWithConfig, note);
        }
      }
      return this;
    }

    /** Returns the group's {@code follows} key as YAML, with an explanatory comment. */
    String followsYaml() {
      return "# The address goes to the node on which this check passes. Handoff starts and stops no database.\nfollows: %s\n"
          .formatted(primaryCheck);
    }
  }

  private final KnownDatabase known;
  private final String companionPattern;

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<Election> elections;

  /**
   * Defines how {@code init} sets up a known database.
   *
   * @param companionPattern matches the other systemd units that belong to the database
   * @param elections the mechanisms that can elect the primary. If the user names the unit of an
   *     elector, such as Patroni, the first is the default
   */
  Database(KnownDatabase known, String companionPattern, List<Election> elections) {
    this.known = known;
    this.companionPattern = companionPattern;
    this.elections = elections;
  }

  /**
   * Returns the database that the given systemd units run, or empty if they run no known database.
   *
   * @throws InvalidInputException if the units run several different databases
   */
  static Optional<Database> findByUnits(List<String> units) throws InvalidInputException {
    List<Database> found =
        Stream.of(values())
            .filter(each -> units.stream().anyMatch(each::isServerOrElector))
            .toList();
    if (found.size() > 1) {
      throw new InvalidInputException(
          "--service names several databases, and an address can follow only one; name one, and add the others to cluster.yaml");
    }
    return found.stream().findFirst();
  }

  /**
   * Returns the mechanism that elects the primary, and prompts the user for it if necessary. The
   * result is empty if the database has no replicas, in which case only the group's owner runs the
   * database.
   *
   * @param electedBy the value of {@code --elected-by}, or an empty string if the option was
   *     omitted
   */
  Optional<Election> chooseElection(List<String> units, String electedBy, Prompter prompter)
      throws InvalidInputException, IOException {
    if (electedBy.isEmpty() && units.stream().anyMatch(known::isElector)) {
      return Optional.of(elections.getFirst().withRedisInstanceFrom(units));
    }
    StringBuilder choices = new StringBuilder();
    elections.forEach(
        each -> choices.append("\n  %-8s  %s".formatted(each.optionValue(), each.description())));
    choices.append(
        "\n  /PATH     something else; this program of yours exits with 0 only on the primary");
    choices.append(
        "\n  none      there are no replicas: Handoff runs it on one node, STOPS it on the others, and moves no data");
    return prompter.getOrAsk(
        "--elected-by",
        electedBy,
        "Who elects the primary of the database?" + choices,
        text -> {
          Optional<Election> chosen =
              text.matches("(/[\\w.@+-]+)+")
                  ? Optional.of(Election.forCheckProgram(text))
                  : elections.stream().filter(each -> each.optionValue().equals(text)).findFirst();
          Prompter.requireValid(
              text, chosen.isPresent() || text.equals(NO_REPLICAS), "one of" + choices);
          return chosen.map(each -> each.withRedisInstanceFrom(units));
        });
  }

  /**
   * Returns the start and stop timeouts as YAML for a database server that Handoff manages, or an
   * empty string if the unit is not this database's server.
   */
  String timeoutsYaml(String unit) {
    if (!known.isServer(unit)) {
      return "";
    }
    return this == POSTGRESQL ? POSTGRESQL_RECOVERY_COMMENT + TIMEOUTS_YAML : TIMEOUTS_YAML;
  }

  /** Returns whether a unit belongs to this database. */
  boolean includesUnit(String unit) {
    return isServerOrElector(unit)
        || unit.replaceFirst("\\.service$", "").matches(companionPattern);
  }

  private boolean isServerOrElector(String unit) {
    return known.isServer(unit) || known.isElector(unit);
  }
}

package dev.handoff.commands.init;

import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The databases that {@code init} recognises by their units. With replicas, such a unit runs on all
 * nodes, and Handoff must neither stop nor restart it. It then becomes no service of the group,
 * which follows a check instead. The unit's name does not show that, so the user is asked.
 */
enum Database {
  POSTGRESQL("postgresql(@.+|-[0-9]+)?", "patroni(@.+)?", "etcd", List.of(Election.PATRONI)),
  REDIS(
      "(redis[0-9]*|valkey)(-server)?(@.+|_[0-9]+)?",
      "(redis[0-9]*|valkey)-sentinel(@.+)?",
      "",
      List.of(Election.SENTINEL, Election.BY_HAND)),
  MYSQL("(mariadb|mysqld?)(@.+)?", "", "", List.of());

  private static final String NO_REPLICAS = "none";

  private static final String POSTGRESQL_RECOVERY =
      """
      # During a recovery, PostgreSQL's port is open, and Debian's unit counts as active after 60 s. So monitor it with
      # pg_isready, and set pg_ctl_options = '-t 3600'. See 'What if a start is slow?' in 'handoff manual monitors'.
      """;

  private static final String TIMEOUTS =
      """
      # A recovery after a crash can take minutes. In return, a start that hangs delays a failover this long.
      start-timeout: 5m
      # The database gets this long to save its data before it is killed. In return, a hung database delays
      # a failover this long, and self-fencing needs a beat timeout that is even longer.
      stop-timeout: 90s
      """;

  /**
   * Who elects a primary, and how Handoff learns of it.
   *
   * @param word the answer that chooses it
   * @param check the value of {@code follows}
   * @param note what the user should check
   */
  record Election(String word, String meaning, String check, String note) {

    private static final String REDIS_CHECK = "/usr/lib/handoff-beacon/redis-is-primary";
    private static final String REDIS_NOTE =
        "Redis must accept clients at the address that moves. 'bind 0.0.0.0' does that; a list of the node's own addresses may not.";

    static final Election PATRONI =
        new Election(
            "patroni",
            "Patroni",
            "{http: {url: \"http://127.0.0.1:8008/primary\", body: '\"state\": \"running\"'}}",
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

    static Election shownBy(String program) {
      return new Election(
          program,
          "",
          "{command: [" + program + "]}",
          "Install %s on each node, writable only by root. It runs every second, and must exit with 0 only on the primary."
              .formatted(program));
    }

    /**
     * Returns the election whose check reads the files of a further Redis instance. Debian names
     * its unit {@code redis-server@NAME}, and Redis's own installer {@code redis_PORT}.
     */
    Election withInstanceAmong(List<String> units) {
      for (String unit : units) {
        String name = unit.replaceFirst("\\.service$", "");
        String file =
            name.replaceFirst("^(redis|valkey)-server@([\\w.-]+)$", "/etc/$1/$1-$2.conf")
                .replaceFirst("^redis_([0-9]+)$", "/etc/redis/$1.conf");
        if (!file.equals(name)) {
          String other = check.replace(REDIS_CHECK, REDIS_CHECK + ", --config, " + file);
          return new Election(word, meaning, other, note);
        }
      }
      return this;
    }

    /** Returns the lines of the group. */
    String yaml() {
      return "# The address goes to the node on which this check passes. Handoff starts and stops no database.\nfollows: %s\n"
          .formatted(check);
    }
  }

  private final String server;
  private final String elector;
  private final String companion;

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<Election> elections;

  /**
   * Creates a database from patterns for the names of units.
   *
   * @param elector the unit that stands for the first of the elections
   */
  Database(String server, String elector, String companion, List<Election> elections) {
    this.server = server;
    this.elector = elector;
    this.companion = companion;
    this.elections = elections;
  }

  /**
   * Returns the database among these units.
   *
   * @throws InvalidInputException if there are several
   */
  static Optional<Database> among(List<String> units) throws InvalidInputException {
    List<Database> found =
        Stream.of(values())
            .filter(each -> has(units, each.server) || has(units, each.elector))
            .toList();
    if (found.size() > 1) {
      throw new InvalidInputException(
          "--service names several databases, and an address can follow only one; name one, and add the others to cluster.yaml");
    }
    return found.stream().findFirst();
  }

  /**
   * Returns who elects the primary; empty: there are no replicas, so only the owner runs the unit.
   *
   * @param given the value of the option; empty if it was left out
   */
  Optional<Election> election(List<String> units, String given, Prompter prompter)
      throws InvalidInputException, IOException {
    if (given.isEmpty() && has(units, elector)) {
      return Optional.of(elections.getFirst().withInstanceAmong(units));
    }
    StringBuilder choices = new StringBuilder();
    elections.forEach(
        each -> choices.append("\n  %-8s  %s".formatted(each.word(), each.meaning())));
    choices.append(
        "\n  /PATH     something else; this program of yours exits with 0 only on the primary");
    choices.append(
        "\n  none      there are no replicas: Handoff runs it on one node, STOPS it on the others, and moves no data");
    return prompter.get(
        "--elected-by",
        given,
        "Who elects the primary of the database?" + choices,
        text -> {
          Optional<Election> chosen =
              text.matches("(/[\\w.@+-]+)+")
                  ? Optional.of(Election.shownBy(text))
                  : elections.stream().filter(each -> each.word().equals(text)).findFirst();
          Prompter.require(
              text, chosen.isPresent() || text.equals(NO_REPLICAS), "one of" + choices);
          return chosen.map(each -> each.withInstanceAmong(units));
        });
  }

  /** Returns the timeout keys for a unit that Handoff manages; empty unless it is the server. */
  String timeoutsOf(String unit) {
    if (!has(List.of(unit), server)) {
      return "";
    }
    return this == POSTGRESQL ? POSTGRESQL_RECOVERY + TIMEOUTS : TIMEOUTS;
  }

  /** Returns whether a unit belongs to this database. */
  boolean includes(String unit) {
    return Stream.of(server, elector, companion).anyMatch(names -> has(List.of(unit), names));
  }

  private static boolean has(List<String> units, String names) {
    return units.stream().anyMatch(unit -> unit.replaceFirst("\\.service$", "").matches(names));
  }
}

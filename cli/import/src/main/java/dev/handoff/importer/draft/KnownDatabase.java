package dev.handoff.importer.draft;

import java.util.stream.Stream;

/** The databases that {@code init} and {@code import} recognise by name. */
public enum KnownDatabase {
  POSTGRESQL(KnownDatabase.POSTGRESQL_UNITS, "patroni(@.+)?", "pgsql(ms)?"),
  REDIS(
      "(redis[0-9]*|valkey)(-server)?(@.+|_[0-9]+)?",
      "(redis[0-9]*|valkey)-sentinel(@.+)?",
      "redis|valkey"),
  MYSQL("(" + KnownDatabase.MYSQL_UNITS + ")(@.+)?", "", "mysql|mariadb|galera"),
  /** The databases that have a resource agent, but no unit that {@code init} could set up. */
  OTHER("", "", "oracle|db2|sybaseASE|SAPDatabase|SAPHana");

  static final String POSTGRESQL_UNITS = "postgresql(@.+|-[0-9]+)?";

  /** Matches the unit of the default instance, which listens on the usual port. */
  static final String MYSQL_UNITS = "mariadb|mysqld?";

  private final String serverUnits;
  private final String electorUnits;
  private final String agents;

  /**
   * Defines a database by regular expressions.
   *
   * @param electorUnits matches the unit that elects the primary, such as Patroni
   * @param agents matches the names of its OCF resource agents
   */
  KnownDatabase(String serverUnits, String electorUnits, String agents) {
    this.serverUnits = serverUnits;
    this.electorUnits = electorUnits;
    this.agents = agents;
  }

  /** Returns whether a systemd unit, an init script or a resource agent runs any known database. */
  static boolean isDatabase(String name) {
    return Stream.of(values())
        .anyMatch(each -> each.isServer(name) || each.isElector(name) || name.matches(each.agents));
  }

  /** Returns whether a unit runs this database's server. Its {@code .service} is optional. */
  public boolean isServer(String unit) {
    return matches(unit, serverUnits);
  }

  /** Returns whether a unit elects this database's primary. Its {@code .service} is optional. */
  public boolean isElector(String unit) {
    return matches(unit, electorUnits);
  }

  private static boolean matches(String unit, String pattern) {
    return unit.replaceFirst("\\.service$", "").matches(pattern);
  }
}

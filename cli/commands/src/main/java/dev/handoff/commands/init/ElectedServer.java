package dev.handoff.commands.init;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The databases that elect their own primary. Their units must run on all nodes, and Handoff must
 * not restart them. So they become no service of the group, which follows their check instead.
 */
enum ElectedServer {
  PATRONI(
      "patroni(@.+)?",
      "postgresql(@.+|-[0-9]+)?|etcd",
      """
      # The address goes to the node that Patroni has elected. Handoff starts and stops no database.
      follows:
        http: {url: "http://127.0.0.1:8008/primary", body: '"state": "running"'}
      """,
      "Patroni is asked on port 8008 of 127.0.0.1. If its REST API does not listen there, correct 'follows' in cluster.yaml."),
  SENTINEL(
      "(redis|valkey)-sentinel",
      "(redis|valkey)(-server)?",
      """
      # The address goes to the master that Sentinel has elected. Handoff starts and stops no database.
      follows: {command: [/usr/local/bin/redis-is-primary]}
      """,
      "Install redis-is-primary from the recipe 'Redis with Sentinel' on each node, and allow it under 'commands' in beacon_settings.");

  private final String elector;
  private final String companions;
  final String yaml;
  final String note;

  ElectedServer(String elector, String companions, String yaml, String note) {
    this.elector = elector;
    this.companions = companions;
    this.yaml = yaml;
    this.note = note;
  }

  /** Returns the database whose elector is among these units. */
  static Optional<ElectedServer> among(List<String> units) {
    return Stream.of(values())
        .filter(server -> units.stream().anyMatch(unit -> matches(unit, server.elector)))
        .findFirst();
  }

  /** Returns whether a unit belongs to this database. */
  boolean includes(String unit) {
    return matches(unit, elector) || matches(unit, companions);
  }

  private static boolean matches(String unit, String names) {
    return unit.replaceFirst("\\.service$", "").matches(names);
  }
}

package dev.handoff.recipes;

import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A database of two nodes and a voter, which elects its own primary, and what can befall it. */
record Database(Kind kind, TestBed bed, VirtualMachine voter) {
  /** Patroni's lease lasts for 20 s in the recipe. */
  private static final Duration LONGER_THAN_A_LEASE = Duration.ofSeconds(25);

  /** The scripts of one database. Each runs on a node. */
  enum Kind {
    PATRONI(
        "patroni",
        "patronictl -c /etc/patroni/config.yml switchover --force --candidate NEXT | grep Successfully",
        """
        curl -s 127.0.0.1:8008/primary | grep -q '"state": "streaming"'
        curl -s 127.0.0.1:8008/cluster | grep -q '"role": "sync_standby"'
        """),
    REDIS(
        "redis-server",
        "REDISCLI_AUTH=$(cat /etc/redis/password) redis-cli -e -p 26379 sentinel failover main",
        // Sentinel begins no election for twice its failover-timeout after the last one.
        """
        export REDISCLI_AUTH=$(cat /etc/redis/password)
        /usr/lib/handoff-beacon/redis-is-primary | grep -q 'OK 3 usable'
        redis-cli info replication | grep -q state=online
        redis-cli -p 26379 sentinel replicas main | grep -A1 master-link-status | grep -qx ok
        [ $(redis-cli -p 26379 sentinel master main | grep -A1 role-reported-time | tail -n 1) -gt 25000 ]
        """);

    private final String unit;
    private final String switchover;
    private final String isPrimaryWithReplica;

    Kind(String unit, String switchover, String isPrimaryWithReplica) {
      this.unit = unit;
      this.switchover = switchover;
      this.isPrimaryWithReplica = isPrimaryWithReplica;
    }
  }

  /** Waits until one node is the primary, and the other one replicates it. */
  void awaitReplica() throws Exception {
    bed.await(
        "a primary with a replica",
        () -> {
          Thread.sleep(Duration.ofSeconds(1));
          for (VirtualMachine node : bed.nodes()) {
            if (node.run(kind.isPrimaryWithReplica).code() == 0) {
              return true;
            }
          }
          return false;
        });
  }

  void cause(Event event, VirtualMachine primary) throws Exception {
    switch (event) {
      case SWITCHOVER -> primary.sh(kind.switchover.replace("NEXT", bed.peerOf(primary).name()));
      case KILLED_PRIMARY ->
          primary.sh("systemctl kill --signal=KILL %1$s; systemctl stop %1$s".formatted(kind.unit));
      case PARTITION -> blackhole("add", primary);
      case LOST_ETCD -> {
        onAll("systemctl stop etcd");
        Thread.sleep(LONGER_THAN_A_LEASE);
      }
      default -> throw new IllegalArgumentException(event + " is not about a database");
    }
  }

  void repair(Event event, VirtualMachine struck) throws Exception {
    switch (event) {
      case KILLED_PRIMARY -> struck.sh("systemctl start " + kind.unit);
      case PARTITION -> blackhole("del", struck);
      case LOST_ETCD -> onAll("systemctl start --no-block etcd");
      default -> {}
    }
  }

  private void blackhole(String verb, VirtualMachine node) throws Exception {
    for (VirtualMachine other : List.of(bed.peerOf(node), voter)) {
      String rule = "ip rule %s iif %s to %s blackhole";
      bed.vpc().router().sh(rule.formatted(verb, node.name(), other.host().primary()));
      bed.vpc().router().sh(rule.formatted(verb, other.name(), node.host().primary()));
    }
  }

  private void onAll(String script) throws Exception {
    for (VirtualMachine machine : Stream.concat(bed.nodes().stream(), Stream.of(voter)).toList()) {
      machine.sh(script);
    }
  }
}

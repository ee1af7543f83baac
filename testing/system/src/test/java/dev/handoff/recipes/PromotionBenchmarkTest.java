package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.OnDemand;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Prints the time from Patroni's promotion until Handoff calls the cloud, and until keepalived and
 * vip-manager act. All three watch the same switchovers, each with an address of its own.
 */
@OnDemand
final class PromotionBenchmarkTest extends RecipeCase {

  /** vip-manager acts at any moment within a second, so fewer rounds give no stable average. */
  private static final int SWITCHOVERS = 40;

  /** Debian's vip-manager 1.0 reads only version 2 of etcd's API, so Patroni must write that. */
  private static final String ETCD_V2 =
      """
      echo ETCD_ENABLE_V2=true >>/etc/default/etcd
      systemctl restart etcd
      """;

  private static final String WATCHERS =
      """
      install /dev/stdin /etc/keepalived/primary <<'END'
      #!/bin/sh
      curl -sf http://127.0.0.1:8008/primary | grep -q '"state": "running"'
      END
      cat >/etc/keepalived/keepalived.conf <<END
      vrrp_script primary {
        script /etc/keepalived/primary
        interval 1
        timeout 2
        user root
      }
      vrrp_instance db {
        interface eth0
        virtual_router_id 51
        advert_int 1
        unicast_src_ip OWN
        unicast_peer {
          PEER
        }
        virtual_ipaddress {
          192.0.2.1/32
        }
        track_script {
          primary
        }
      }
      END
      systemctl restart keepalived
      systemd-run --unit=vips vip-manager --ip 192.0.2.2 --netmask 32 --interface eth0 --dcs-type etcd \\
        --dcs-endpoints http://127.0.0.1:2379 --trigger-key /service/db/leader --trigger-value $(hostname)
      """;

  PromotionBenchmarkTest() {
    super(Recipe.PATRONI, " keepalived vip-manager");
  }

  @Test
  void handoffNeedsAtMostHalfOfKeepalivedsTime() throws Exception {
    startWatchers();
    List<double[]> rounds = new ArrayList<>();
    for (int i = 0; i < SWITCHOVERS; i++) {
      // The mails are not checked, because the warning 'flapping' replaces them after ten moves.
      assertTrue(trial.play(Event.SWITCHOVER).isServed());
      VirtualMachine primary = trial.owner();
      double promoted = last(primary, "patroni", "promoted self to leader");
      double[] round = {
        trial.bed.api().lastChange().toEpochMilli() / 1000.0 - promoted,
        last(primary, "keepalived", "Entering MASTER STATE") - promoted,
        last(primary, "vips", "Configuring address") - promoted
      };
      rounds.add(round);
      print("switchover", round[0], round[1], round[2]);
    }

    print("median", median(rounds, 0), median(rounds, 1), median(rounds, 2));
    print("mean", mean(rounds, 0), mean(rounds, 1), mean(rounds, 2));
    assertTrue(median(rounds, 0) <= median(rounds, 1) / 2);
  }

  private void startWatchers() throws Exception {
    VirtualMachine primary = trial.owner();
    List<VirtualMachine> primaryFirst = List.of(primary, trial.bed.peerOf(primary));
    for (VirtualMachine node : primaryFirst.reversed()) {
      node.sh("systemctl stop patroni; sed -i s/^etcd3:/etcd:/ /etc/patroni/config.yml");
      node.sh(ETCD_V2);
    }
    trial.database().voter().sh(ETCD_V2);
    for (VirtualMachine node : primaryFirst) {
      node.sh("systemctl start patroni");
      primary.await(
          "the primary", () -> primary.run("curl -sf 127.0.0.1:8008/primary").code() == 0);
      node.sh(
          WATCHERS
              .replace("OWN", node.host().primary())
              .replace("PEER", trial.bed.peerOf(node).host().primary()));
    }
    trial.database().awaitReplica();
  }

  /** Returns when a unit last logged a text, in seconds since 1970. All share one clock. */
  private static double last(VirtualMachine node, String unit, String text) throws Exception {
    return Double.parseDouble(
        node.sh(
            "journalctl -o short-unix -u %s | grep '%s' | tail -n 1 | cut -d' ' -f1"
                .formatted(unit, text)));
  }

  private static double median(List<double[]> rounds, int column) {
    double[] sorted = rounds.stream().mapToDouble(round -> round[column]).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  private static double mean(List<double[]> rounds, int column) {
    return rounds.stream().mapToDouble(round -> round[column]).average().orElseThrow();
  }

  private static void print(String what, double handoff, double keepalived, double vipManager) {
    System.out.printf(
        Locale.ROOT,
        "%s: Handoff %.2f s, keepalived %.2f s, vip-manager %.2f s%n",
        what,
        handoff,
        keepalived,
        vipManager);
  }
}

package dev.handoff.packages.network;

import dev.handoff.controller.record.Assignment;
import dev.handoff.controller.record.NodeRecord.Presence;
import dev.handoff.controller.record.Phase;
import dev.handoff.events.OperatorCommand;
import dev.handoff.packages.InstalledNode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

/** Two booted machines with packaged beacons in a {@link Vpc}, and a third at another site. */
final class GatewayPair {

  static final String A = "node-a";
  static final String B = "node-b";
  static final List<String> NODES = List.of(A, B);
  static final String SITE = "internet";
  static final String GROUP = "gateway";

  private static final String PACKAGES =
      "systemd-sysv dbus iproute2 procps nftables conntrack conntrackd haproxy socat wireguard-tools"
          + " wireguard-go charon-systemd strongswan-swanctl libcharon-extra-plugins"
          + " libstrongswan-standard-plugins";

  /** The kernel may have neither WireGuard nor ESP, so both run in user space. */
  @SuppressWarnings("InlineFormatString") // The script is too long to stand inside a call.
  private static final String PREPARE =
      """
      systemctl disable --now --quiet conntrackd haproxy strongswan
      sed -i 's/load = no/load = yes/' /etc/strongswan.d/charon/kernel-libipsec.conf
      echo %1$s >/etc/hostname; hostname %1$s
      echo net.ipv4.ip_forward=1 >/etc/sysctl.d/50-forward.conf; sysctl -q -p /etc/sysctl.d/50-forward.conf
      # A real node does not share its processors with a build.
      mkdir -p /etc/systemd/system/handoff-beacon.service.d
      printf '[Service]\\nNice=-15\\n' >/etc/systemd/system/handoff-beacon.service.d/nice.conf
      systemctl daemon-reload
      """;

  final Vpc vpc = new Vpc();

  private final Map<String, InstalledNode> machines = new TreeMap<>();
  private final Set<String> off = new HashSet<>();
  private final List<Traffic> servers = new ArrayList<>();
  private final Control control;

  GatewayPair() throws IOException {
    control =
        new Control(
            forTest(sample("nat.yaml")),
            InetAddress.getLoopbackAddress(),
            _ -> vpc,
            _ -> Optional.empty());
  }

  /** Returns a file that the guide offers. */
  static String sample(String name) throws IOException {
    return Files.readString(Path.of("../../docs/samples/gateways", name));
  }

  private static String forTest(String spec) {
    return spec.replaceFirst(
        "(?m)^cluster: .*", "cluster: netns\nlimits: {max-moves: 1000, failback-delay: 0s}");
  }

  void boot() throws Exception {
    vpc.create();
    control.start();
    for (String name : List.of(A, B, SITE)) {
      if (NODES.contains(name)) {
        vpc.plugIn(name);
      }
      machines.put(name, new InstalledNode("gateway-" + name, PACKAGES, vpc.enter(name)));
      machine(name).sh(PREPARE.formatted(name));
    }
    for (String name : NODES) {
      Map<String, String> store = control.transport(name);
      String identity = "cluster: netns\nnode: %s\nkey: %s".formatted(name, store.get("key"));
      machine(name).join(identity, store.getOrDefault("url", ""), store.getOrDefault("token", ""));
    }
    servers.add(Traffic.serve(vpc.enter(SITE), "198.51.100.7", "192.168.50.1"));
    servers.add(Traffic.serve(vpc.enter("clients"), "10.0.9.10", "10.0.9.11"));
  }

  InstalledNode machine(String name) {
    return Objects.requireNonNull(machines.get(name));
  }

  void onBoth(String script) throws Exception {
    for (String name : NODES) {
      machine(name).sh(script);
    }
  }

  void writeOnBoth(String path, String text) throws IOException {
    for (String name : NODES) {
      machine(name).write(path, text);
    }
  }

  /** Replaces the spec, and waits until the group serves on the first node. */
  void apply(String spec) throws Exception {
    UnaryOperator<String> next = _ -> forTest(spec);
    if (control.exists() && !control.awaitedBy(next).isEmpty()) {
      control.applyFirstStep(next);
      await("the stop of the dropped services", () -> control.awaitedBy(next).isEmpty());
    }
    control.apply(next);
    control.operate(new OperatorCommand.Cleanup(GROUP, null));
    await("both nodes on the new spec", this::areBothReady);
    move(A);
  }

  private boolean areBothReady() {
    return control.record().group(GROUP).awaitingProbes().isEmpty()
        && NODES.stream()
            .map(control.record()::node)
            .allMatch(node ->
                node.presence() == Presence.PRESENT
                    && node.formerPlans() == null
                    && node.failures().values().stream()
                        .allMatch(failures -> failures.count() == 0));
  }

  /** Moves the group as an operator does, and leaves no constraint. */
  void move(String to) throws Exception {
    control.operate(new OperatorCommand.Move(GROUP, to, null));
    awaitGroupOn(GROUP, to);
    control.operate(new OperatorCommand.Clear(GROUP, null));
  }

  void awaitGroupOn(String group, String node) throws Exception {
    await(
        group + " on " + node,
        () -> {
          Assignment assignment = control.record().group(group);
          return assignment.phase() instanceof Phase.Settled && node.equals(assignment.owner());
        });
  }

  /** Waits for a condition, and fails with the cluster's history and a node's journal. */
  void await(String what, Callable<Boolean> condition) throws Exception {
    try {
      machine(off.contains(B) ? A : B).await(what, condition);
    } catch (AssertionError e) {
      StringBuilder all = new StringBuilder(e.getMessage() + "\n" + control.record());
      control
          .journalFrom(control.record().alerting().nextEntry() - 20)
          .forEach(entry -> all.append('\n').append(entry));
      throw new AssertionError(all.toString(), e);
    }
  }

  /** Cuts a node's power. Its kernel's state is lost with its namespace. */
  void crash(String node) throws Exception {
    off.add(node);
    vpc.unplug(node);
    machine(node).cutPower();
  }

  /** Boots the nodes that are off, and waits until the controller hears them. */
  void powerOn() throws Exception {
    for (String node : List.copyOf(off)) {
      vpc.plugIn(node);
      vpc.follow(control.record().spec());
      machine(node).boot();
      off.remove(node);
      await(node + " to be back", () -> control.record().node(node).presence() == Presence.PRESENT);
    }
  }

  Traffic open(String server) throws IOException {
    return Traffic.open(vpc.enter("clients"), server);
  }

  void close() throws Exception {
    servers.forEach(Traffic::close);
    control.close();
    for (InstalledNode machine : machines.values()) {
      machine.close();
    }
    vpc.close();
  }
}

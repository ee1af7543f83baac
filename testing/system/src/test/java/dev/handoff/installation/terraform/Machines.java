package dev.handoff.installation.terraform;

import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.packages.CloudMachine;
import dev.handoff.testing.Program;
import dev.handoff.testing.aws.Ec2Metadata;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Booted machines for the instances lb1 to lb9 on moto. Machine N has the address 10.251.0.1N on a
 * bridge. Clients and ssh run in the bridge's namespace, so this machine's network is not changed.
 */
final class Machines {

  private static final String CONNECT =
      """
      ip netns add $NS
      ip -n $NS link set lo up
      ip -n $NS addr add 169.254.169.254/32 dev lo
      ip -n $NS link add eth0 type veth peer name $NAME netns $HUB
      ip -n $HUB link set $NAME master hub up
      ip -n $NS addr add $IP/24 dev eth0
      ip -n $NS link set eth0 up
      ip -n $NS route add default via 10.251.0.1
      """;

  /** The SDK's own variable, so that the generated beacon.yaml stays as it is. */
  private static final String LOCAL_STORE =
      "[Service]\nEnvironment=AWS_ENDPOINT_URL_DYNAMODB=http://127.0.0.1:8079\n";

  private final String hub = "ho" + ProcessHandle.current().pid() + "-hub";
  private final Path folder;
  private final URI moto;
  private final Map<String, CloudMachine> machines = new HashMap<>();
  private final List<Ec2Metadata> metadata = new ArrayList<>();

  Machines(Path folder, URI moto) throws IOException {
    this.folder = folder;
    this.moto = moto;
    sh(
        """
        ssh-keygen -q -t ed25519 -N '' -f key
        ip netns add $HUB
        ip -n $HUB link add hub type bridge
        ip -n $HUB addr add 10.251.0.1/24 dev hub
        ip -n $HUB link set hub up
        """,
        "lb0");
    StringBuilder config = new StringBuilder();
    for (String name : List.of("lb1", "lb2", "lb3")) {
      config.append("Host %s\nHostName %s\n".formatted(name, address(name)));
    }
    Files.writeString(
        folder.resolve("ssh_config"),
        config
            + "Host *\nUser admin\nIdentityFile %1$s/key\nUserKnownHostsFile %1$s/known_hosts\n"
                .formatted(folder)
            + "StrictHostKeyChecking accept-new\nBatchMode yes\n");
  }

  /** Returns the command line of an ssh that knows each machine by its name. */
  String ssh(Path program) {
    return "nsenter --net=/run/netns/%s %s -F %s/ssh_config".formatted(hub, program, folder);
  }

  private CloudMachine connect(String name) throws IOException, InterruptedException {
    CloudMachine machine =
        new CloudMachine(name, hub + name, Files.readString(folder.resolve("key.pub")));
    machines.put(name, machine);
    sh(CONNECT, name);
    return machine;
  }

  /**
   * Boots a machine on which the metadata service and one server on loopback lead to this process.
   */
  void launch(String name, URI metadataService, URI server)
      throws IOException, InterruptedException {
    CloudMachine machine = connect(name);
    machine.forward("169.254.169.254:80", metadataService);
    machine.forward("127.0.0.1:" + server.getPort(), server);
    machine.boot();
  }

  /** Boots an instance of moto. */
  void launch(String name, String instance) throws IOException, InterruptedException {
    CloudMachine machine = connect(name);
    metadata.add(new Ec2Metadata(DynamoDbLocalServer.ACCOUNT, instance, "test"));
    machine.forward("169.254.169.254:80", metadata.getLast().endpoint());
    machine.forward("127.0.0.1:8079", DynamoDbLocalServer.shared().endpoint());
    machine.forward("127.0.0.1:" + moto.getPort(), moto);
    machine.write("/etc/systemd/system/handoff-beacon.service.d/store.conf", LOCAL_STORE);
    machine.write("/var/lib/cloud/data/instance-id", instance + "\n");
    machine.boot();
  }

  /** Begins to boot an instance of moto that runs user data. Returns its metadata service. */
  Ec2Metadata launch(String name, String instance, byte[] userData)
      throws IOException, InterruptedException {
    String key = Files.readString(folder.resolve("key.pub"));
    CloudMachine machine = CloudMachine.withCloudInit(name, hub + name, key, instance, userData);
    machines.put(name, machine);
    sh(CONNECT, name);
    metadata.add(new Ec2Metadata(DynamoDbLocalServer.ACCOUNT, instance, "test"));
    machine.forward("169.254.169.254:80", metadata.getLast().endpoint());
    machine.forward("127.0.0.1:8079", DynamoDbLocalServer.shared().endpoint());
    machine.forward("127.0.0.1:8078", moto);
    machine.write("/etc/systemd/system/handoff-beacon.service.d/store.conf", LOCAL_STORE);
    String bucket = "AWS_ENDPOINT_URL_S3=http://127.0.0.1:8078\n";
    machine.write(
        "/etc/systemd/system/cloud-final.service.d/s3.conf", "[Service]\nEnvironment=" + bucket);
    machine.write("/etc/s3.env", bucket);
    machine.write("/etc/sudoers.d/s3", "Defaults env_file=/etc/s3.env\n");
    machine.powerOn();
    return metadata.getLast();
  }

  /** Like {@link #ask}, for a client that waits while this machine is busy. */
  String askPatiently(String name) {
    return sh("ip netns exec $HUB curl --noproxy '*' -s -m 30 http://$IP:8080/ || true", name);
  }

  List<String> names() {
    return List.copyOf(machines.keySet());
  }

  CloudMachine get(String name) {
    return Objects.requireNonNull(machines.get(name), name);
  }

  /** The machine no longer answers at all, not even with "port unreachable". */
  void cutPower(String name) throws InterruptedException {
    sh("ip -n $HUB link set $NAME down", name);
    get(name).cutPower();
  }

  void boot(String name) throws IOException, InterruptedException {
    sh("ip -n $HUB link set $NAME up", name);
    get(name).boot();
  }

  /** Returns what a client gets from a machine's HAProxy; empty if it does not answer. */
  String ask(String name) {
    return sh("ip netns exec $HUB curl --noproxy '*' -s -m 1 http://$IP:8080/ || true", name);
  }

  /**
   * Returns what a client gets from a secondary IP whose packets the cloud delivers to a machine.
   */
  String ask(String name, String secondaryIp) {
    return sh(
        "ip -n $HUB route replace %1$s via $IP; ip netns exec $HUB curl --noproxy '*' -s -m 1 http://%1$s:8080/ || true"
            .formatted(secondaryIp),
        name);
  }

  /** Starts a client of a machine's HAProxy. */
  SteadyClient client(String name) throws IOException {
    return new SteadyClient(hub, "http://" + address(name) + ":8080/", folder.resolve("answers"));
  }

  static String address(String name) {
    return "10.251.0.1" + name.substring(2);
  }

  private String sh(String script, String name) {
    return Program.shell("set -e\n" + script)
        .with(Map.of("HUB", hub, "NS", hub + name, "NAME", name, "IP", address(name)))
        .output(folder);
  }

  void close() throws IOException, InterruptedException {
    for (var machine : machines.entrySet()) {
      machine.getValue().close();
      sh("ip netns del $NS", machine.getKey());
    }
    metadata.forEach(Ec2Metadata::close);
    sh("ip netns del $HUB", "lb0");
  }
}

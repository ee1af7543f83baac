package dev.handoff.installation.terraform;

import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.Namespace;
import dev.handoff.testbed.Relay;
import dev.handoff.testbed.SteadyClient;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testbed.Vpc;
import dev.handoff.testing.Program;
import dev.handoff.testing.aws.Ec2Metadata;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Booted machines for the instances lb1 to lb9, as a user has them before Handoff: HAProxy answers
 * on port 8080 with the machine's name, and the user {@code admin} can log in and use sudo. Machine
 * N has the address 10.251.0.1N in a {@link Vpc}. Clients and ssh run on a host in that subnet.
 */
final class Machines {

  private static final Host WORKSTATION = new Host("workstation", List.of("10.251.0.5"));
  private static final String PACKAGES = "haproxy openssh-server sudo python3";

  /** Arguments: the name, and the public key of admin. */
  private static final String PREPARE =
      """
      printf 'frontend web\\n bind :8080\\n no log\\n http-request return status 200 content-type text/plain string %s\\n' "$0" >>/etc/haproxy/haproxy.cfg
      useradd --create-home --password '*' admin
      mkdir /home/admin/.ssh
      echo "$1" >/home/admin/.ssh/authorized_keys
      echo 'admin ALL=NOPASSWD: ALL' >/etc/sudoers.d/admin
      echo 'UsePAM no' >/etc/ssh/sshd_config.d/namespace.conf
      """;

  /** The test sets up the network and the users, and there is no disk to grow. */
  private static final String CLOUD_INIT =
      """
      datasource_list: [NoCloud, None]
      network: {config: disabled}
      cloud_init_modules: [write-files]
      cloud_config_modules: [runcmd]
      cloud_final_modules: [scripts-user]
      """;

  /** The SDK's own variable, so that the generated beacon.yaml stays as it is. */
  private static final String LOCAL_STORE =
      "[Service]\nEnvironment=AWS_ENDPOINT_URL_DYNAMODB=http://127.0.0.1:8079\n";

  private final Vpc vpc = new Vpc();
  private final Namespace workstation = vpc.plugIn(WORKSTATION);
  private final Path folder;
  private final URI moto;
  private final String installed;
  private final Map<String, VirtualMachine> machines = new ConcurrentHashMap<>();
  private final Map<Host, URI> metadataByHost = new ConcurrentHashMap<>();
  private final List<Ec2Metadata> metadata = new ArrayList<>();
  private final Relay metadataRelay;

  Machines(Path folder, URI moto) throws IOException, InterruptedException {
    this(folder, moto, "");
  }

  /** Creates machines that have more of Debian's packages, which are separated by blanks. */
  Machines(Path folder, URI moto, String more) throws IOException, InterruptedException {
    installed = (PACKAGES + " " + more).strip();
    this.folder = folder;
    this.moto = moto;
    metadataRelay = new Relay(vpc.router(), Vpc.METADATA, 80, this::metadataFor);
    Program.shell("ssh-keygen -q -t ed25519 -N '' -f key").output(folder);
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

  private URI metadataFor(String source) {
    return Objects.requireNonNull(metadataByHost.get(vpc.holderOf(source).orElseThrow()));
  }

  /** Returns the command line of an ssh that knows each machine by its name. */
  String ssh(Path program) {
    return String.join(" ", workstation.command(program.toString(), "-F", folder + "/ssh_config"));
  }

  private VirtualMachine create(String name, String packages, URI metadataService)
      throws IOException, InterruptedException {
    Host host = new Host(name, List.of(address(name)));
    VirtualMachine machine = new VirtualMachine(vpc, host, packages);
    machines.put(name, machine);
    metadataByHost.put(host, metadataService);
    machine.prepare(PREPARE, name, Files.readString(folder.resolve("key.pub")));
    return machine;
  }

  private VirtualMachine createOnAws(String name, String packages, String instance)
      throws IOException, InterruptedException {
    metadata.add(new Ec2Metadata(DynamoDbLocalServer.ACCOUNT, instance, "test"));
    VirtualMachine machine = create(name, packages, metadata.getLast().endpoint());
    machine.forward(8079, DynamoDbLocalServer.shared()::endpoint);
    machine.write("/etc/systemd/system/handoff-beacon.service.d/store.conf", LOCAL_STORE);
    return machine;
  }

  /**
   * Boots a machine on which the metadata service and one server on loopback lead to this process.
   */
  void launch(String name, URI metadataService, URI server)
      throws IOException, InterruptedException {
    VirtualMachine machine = create(name, installed, metadataService);
    machine.forward(server.getPort(), () -> server);
    machine.boot();
  }

  /** Boots an instance of moto. */
  void launch(String name, String instance) throws IOException, InterruptedException {
    VirtualMachine machine = createOnAws(name, installed, instance);
    machine.forward(moto.getPort(), () -> moto);
    machine.write("/var/lib/cloud/data/instance-id", instance + "\n");
    machine.boot();
  }

  /**
   * Begins to boot an instance of moto on which Debian's cloud-init runs user data. Like Ubuntu's
   * cloud images, it has no AWS CLI. Returns its metadata service.
   */
  Ec2Metadata launch(String name, String instance, byte[] userData)
      throws IOException, InterruptedException {
    VirtualMachine machine = createOnAws(name, installed + " ca-certificates cloud-init", instance);
    String seed = "/var/lib/cloud/seed/nocloud/";
    machine.write("/etc/cloud/cloud.cfg.d/99-namespace.cfg", CLOUD_INIT);
    machine.write(seed + "meta-data", "instance-id: " + instance + "\n");
    machine.write(seed + "user-data", userData);
    machine.forward(8078, () -> moto);
    String bucket = "AWS_ENDPOINT_URL_S3=http://127.0.0.1:8078\n";
    machine.write(
        "/etc/systemd/system/cloud-final.service.d/s3.conf", "[Service]\nEnvironment=" + bucket);
    machine.write("/etc/s3.env", bucket);
    machine.write("/etc/sudoers.d/s3", "Defaults env_file=/etc/s3.env\n");
    machine.powerOn();
    return metadata.getLast();
  }

  Vpc vpc() {
    return vpc;
  }

  /** Boots a machine with the same packages in the place of {@link Host#INTERNET}. */
  VirtualMachine launchSite() throws IOException, InterruptedException {
    vpc.unplug(Host.INTERNET);
    VirtualMachine site = new VirtualMachine(vpc, Host.INTERNET, installed);
    machines.put(site.name(), site);
    site.prepare(PREPARE, "site", "");
    site.boot();
    return site;
  }

  List<String> names() {
    return List.copyOf(machines.keySet());
  }

  VirtualMachine get(String name) {
    return Objects.requireNonNull(machines.get(name), name);
  }

  /** Returns what a client gets from a machine's HAProxy; empty if it does not answer. */
  String ask(String name) {
    return curl(address(name), 1);
  }

  /** Delivers the packets for a secondary IP to a machine. */
  void assign(String secondaryIp, String name) {
    Host host = get(name).host();
    if (!vpc.privateIpsOf(host).contains(secondaryIp)) {
      vpc.assign(secondaryIp, host);
    }
  }

  /** Like {@link #ask}, at a secondary IP. */
  String askAt(String secondaryIp) {
    return curl(secondaryIp, 1);
  }

  /** Like {@link #ask}, for a client that waits while this machine is busy. */
  String askPatiently(String name) {
    return curl(address(name), 30);
  }

  private String curl(String address, int seconds) {
    return workstation.sh(
        "curl --noproxy '*' -s -m %d http://%s:8080/ || :".formatted(seconds, address));
  }

  /** Starts a client of a machine's HAProxy. */
  SteadyClient client(String name) throws IOException {
    return new SteadyClient(
        workstation, "http://" + address(name) + ":8080/", folder.resolve("answers"));
  }

  static String address(String name) {
    return "10.251.0.1" + name.substring(2);
  }

  void close() throws IOException, InterruptedException {
    for (VirtualMachine machine : machines.values()) {
      machine.delete();
    }
    metadataRelay.close();
    metadata.forEach(Ec2Metadata::close);
    vpc.close();
  }
}

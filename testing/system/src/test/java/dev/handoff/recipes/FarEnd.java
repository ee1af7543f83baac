package dev.handoff.recipes;

import static java.lang.ProcessBuilder.Redirect.DISCARD;

import dev.handoff.testbed.Host;
import dev.handoff.testbed.Namespace;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testbed.Vpc;
import dev.handoff.testing.Program;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What lies behind the nodes: web servers, the VPC's resolver, and the site at a tunnel's end. */
final class FarEnd {

  private FarEnd() {}

  /** Starts the servers. They end with their namespaces. */
  static void start(TestBed bed) throws IOException {
    Path folder = Files.createDirectory(bed.folder().resolve("backends"));
    Files.writeString(folder.resolve("nginx.conf"), Resources.read("backends.conf"));
    Program.of("truncate", "--size=10G", "large").output(folder);
    for (Host host : new Host[] {Host.SERVERS, Host.INTERNET}) {
      start(bed.vpc().of(host), Tool.NGINX.path() + " -e stderr -c nginx.conf -p " + folder);
    }
    start(
        bed.vpc().router(),
        Tool.DNSMASQ.path()
            + " --no-daemon --conf-file= --no-resolv --no-hosts --bind-interfaces --listen-address="
            + Vpc.RESOLVER
            + " --host-record=db.internal,"
            + Host.SERVERS.primary());
  }

  private static void start(Namespace namespace, String command) throws IOException {
    new ProcessBuilder(namespace.command("sh", "-c", "exec " + command))
        .redirectOutput(DISCARD)
        .redirectError(DISCARD)
        .start();
  }

  /** Boots a machine in the place of one of the VPC's own hosts. */
  static VirtualMachine boot(TestBed bed, Host host, String packages)
      throws IOException, InterruptedException {
    bed.vpc().unplug(host);
    VirtualMachine site = new VirtualMachine(bed.vpc(), host, bed.suite(), packages);
    bed.own(site::delete);
    site.boot();
    return site;
  }
}

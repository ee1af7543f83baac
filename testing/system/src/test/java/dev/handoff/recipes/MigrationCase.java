package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.manual.Excerpt;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/**
 * Follows a migration guide on a pair whose old system serves a client at a private IP. The
 * commands and the nodes that they run on are taken from the page. The test bed stands in for the
 * installation. {@code handoff doctor} is left out because the bed has no IAM, and {@code handoff
 * lab} because it does not touch the nodes.
 */
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.IPROUTE2, Tool.NFTABLES, Tool.MOTO, Tool.CURL})
@SuppressWarnings("NullAway.Init") // set by boot
abstract class MigrationCase {

  static final String ADDRESS = "10.0.1.50";

  /** Lets HAProxy answer with the name of its node. */
  static final String HAPROXY_ANSWERS =
      """
      cat >>/etc/haproxy/haproxy.cfg <<END
      frontend web
        bind :80
        no log
        http-request return status 200 content-type text/plain string $(cat /etc/hostname)
      END
      """;

  /** These commands may exit with 1. The guides ask the reader to judge by their output. */
  private static final String REPORTS = "sudo handoff-beacon check|handoff (status|import .*)";

  TestBed bed;

  interface Steps {
    void run() throws Exception;
  }

  /** Boots both nodes after a script has run on their disks, and gives the address to the first. */
  void boot(String packages, String script) throws Exception {
    bed = TestBed.boot(List.of(Host.NODE_A, Host.NODE_B_BESIDE_A), packages, script);
    bed.deploy(Build.OWN);
    bed.assignAll(new RecipeFiles(Recipe.HAPROXY_PRIVATE_IP).specText(), bed.nodes().getFirst());
  }

  @AfterEach
  void leavesNothingBehind() throws Exception {
    if (bed != null) {
      bed.close();
    }
  }

  /** Runs each step of a section where its first words say, and returns all output. */
  String follow(Excerpt section) throws Exception {
    StringBuilder output = new StringBuilder();
    for (String step : section.text().split("(?m)^(?=\\d+\\. )", -1)) {
      List<VirtualMachine> nodes = nodesNamedIn(step);
      List<String> commands =
          step.lines().skip(1).filter(line -> !line.matches("handoff (doctor|lab).*")).toList();
      for (VirtualMachine node : nodes) {
        for (String command : commands) {
          output.append(
              check(node.name(), command, node.run("cd /root; " + command.replace("sudo ", ""))));
        }
      }
      for (String command : nodes.isEmpty() ? commands : List.<String>of()) {
        output.append(check("workstation", command, bed.shell(withFilesOfNodes(command))));
      }
    }
    return output.toString();
  }

  /** Returns the nodes on which a step runs; none if it runs on the operator's machine. */
  private List<VirtualMachine> nodesNamedIn(String step) {
    String place = step.replaceFirst("(?s)^\\d+\\. (?:On ([^,]*))?.*", "$1");
    return switch (place) {
      case "" -> List.of();
      case "each node" -> bed.nodes();
      case "each backup" -> List.of(bed.peerOf(owner()));
      case "any node", "the master", "the node that has the address" -> List.of(owner());
      default -> throw new AssertionError("it is not known where this step runs: " + step);
    };
  }

  /** Lets a command read the nodes' disks, where the reader would copy a file over SSH. */
  private String withFilesOfNodes(String command) {
    return command
        .replace("scp -r lb1:", "cp -r " + bed.nodes().getFirst().root().toAbsolutePath())
        .replace("scp -r lb2:", "cp -r " + bed.nodes().getLast().root().toAbsolutePath())
        .replace("cib.xml", owner().root().toAbsolutePath().resolve("root/cib.xml").toString());
  }

  private String check(String machine, String command, Program.Result result) throws Exception {
    System.out.printf("%s$ %s%n%s", machine, command, result.output());
    if (result.code() > (command.matches(REPORTS) ? 1 : 0)) {
      throw new AssertionError(command + ": " + result.output() + bed.diagnosis());
    }
    return result.output();
  }

  /** Fills in the IDs of the imported spec, and installs the beacons with this allow list. */
  void prepareNodes(String allowList) throws Exception {
    Path file = bed.folder().resolve("cluster.yaml");
    String spec =
        Files.readString(file)
            .replace("-FILL-IN-node-a", "-0aaa")
            .replace("-FILL-IN-node-b", "-0bbb")
            .replaceAll(" *# fill in.*", "");
    Files.writeString(file, bed.account().withIds(spec));
    bed.enroll(spec.replaceFirst("(?sm).*^cluster: (\\S+).*", "$1"), allowList);
  }

  /** Returns whether the output of the section "Check the nodes" tells the reader not to go on. */
  static boolean namesAMissingEntry(String output) {
    return output.contains("  refused  ") || output.contains("  unknown  ");
  }

  /**
   * Asserts that the owner answers all requests during these steps. A busy machine may answer late,
   * so the client is patient. TCP would then hide a short loss of the address, which the kernel's
   * events show.
   */
  void assertNoRequestIsLost(Steps steps) throws Exception {
    VirtualMachine owner = owner();
    awaitAnswerOf(owner);
    owner.sh(
        "systemd-run --unit=address-events -p StandardOutput=truncate:/run/address-events ip monitor address");
    Requests requests = new Requests(requestAnsweredBy(owner.name(), 5));
    try (requests) {
      steps.run();
    }
    String events = owner.sh("systemctl stop address-events; cat /run/address-events");
    assertFalse(events.contains("Deleted"), events);
    assertEquals(0, requests.failed(), "failed requests");
  }

  /** Cuts the owner's power, asserts that its peer serves in time, and boots it again. */
  void assertFailsOver() throws Exception {
    VirtualMachine struck = owner();
    long cutNanos = System.nanoTime();
    struck.cutPower();
    awaitAnswerOf(bed.peerOf(struck));
    Duration downtime = Duration.ofNanos(System.nanoTime() - cutNanos);
    System.out.println("served again after " + downtime);
    assertTrue(downtime.compareTo(Trial.PATIENCE) < 0, downtime::toString);
    struck.boot();
  }

  void awaitStatusOk() throws Exception {
    bed.await(
        "the status OK",
        () -> {
          // The command takes a second of a processor, so it is not asked without a pause.
          Thread.sleep(Duration.ofSeconds(1));
          bed.lambda().runSchedule();
          return bed.status().get("level").getAsString().equals("ok");
        });
  }

  void awaitAnswerOf(VirtualMachine node) throws Exception {
    bed.await(
        "an answer of " + node.name(),
        () -> Program.of(requestAnsweredBy(node.name(), 1)).run().code() == 0);
  }

  /**
   * Returns a command that succeeds if a node whose name matches answers at the address in time.
   */
  List<String> requestAnsweredBy(String pattern, int seconds) {
    String request =
        "curl --noproxy '*' --silent --max-time %d http://%s/ | grep -qx '%s'"
            .formatted(seconds, ADDRESS, pattern);
    return bed.vpc().of(Host.CLIENTS).command("sh", "-c", request);
  }

  /** Returns the node to which the cloud has assigned the address. */
  VirtualMachine owner() {
    return bed.node(bed.vpc().holderOf(ADDRESS).orElseThrow());
  }
}

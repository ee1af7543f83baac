package dev.handoff.recipes;

import dev.handoff.testbed.SmallInstance;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import java.io.BufferedReader;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;

/** The HAProxy recipe on a {@link SmallInstance}, with keepalived beside each beacon. */
final class OverloadedOwner {

  /** What another service of the owner does. */
  enum Load {
    /** It has 150 busy processes. */
    BUSY("busy.pl"),
    /** It grows until the kernel kills it. */
    MEMORY("grow.pl"),
    /** Its busy processes leave HAProxy no CPU time, so here the address has to move. */
    STARVED("busy.pl");

    private final String program;

    Load(String program) {
      this.program = program;
    }
  }

  /**
   * What one tool did in a round: the owner's longest silence, and whether the backup took over.
   */
  record Reaction(double silenceSeconds, boolean failedOver) {}

  record Round(Reaction handoff, Reaction keepalived, int failedRequests) {}

  /** How long to wait after the load ends, to count a failover that its last seconds caused. */
  private static final Duration AFTERMATH = Duration.ofSeconds(4);

  /** Takes the test bed's priority away, and turns the drop-in on if the build has one. */
  private static final String AS_SHIPPED =
      """
      cd /etc/systemd/system/handoff-beacon.service.d
      sed -i /^Nice=/d test-bed.conf
      weight=/usr/lib/handoff-beacon/cpu-weight.conf
      [ ! -e $weight ] || ln -s $weight .
      """;

  private final Trial trial;
  private final TestBed bed;
  private final VirtualMachine owner;
  private final VirtualMachine backup;
  private final SmallInstance instance;

  /** Reboots the trial's idle node as a small instance on this core. Each round begins there. */
  OverloadedOwner(Trial trial, int core) throws Exception {
    this.trial = trial;
    bed = trial.bed;
    backup = trial.owner();
    owner = bed.peerOf(backup);
    instance = new SmallInstance(owner);
    bed.own(instance::remove);
    owner.sh(AS_SHIPPED);
    instance.reboot(core);
    startKeepalived(owner, 150);
    startKeepalived(backup, 100);
  }

  private void startKeepalived(VirtualMachine node, int priority) throws Exception {
    node.write(
        "/etc/keepalived/keepalived.conf",
        Resources.read("overload/keepalived.conf")
            .replace("@PRIORITY@", Integer.toString(priority))
            .replace("@SELF@", node.host().primary())
            .replace("@PEER@", bed.peerOf(node).host().primary()));
    node.sh("systemctl start keepalived");
  }

  Round play(Load load) throws Exception {
    moveBack();
    instance.imitateWeights();
    int moves = bed.api().changes().size();
    String takeovers = keepalivedTakeovers();
    Process listener = listen();
    Requests requests = new Requests(trial.request(Recipe.HAPROXY.servers().getFirst()));
    try (requests;
        BufferedReader silences = listener.inputReader()) {
      // Its first line says that it listens.
      var _ = silences.readLine();
      apply(load);
      Thread.sleep(AFTERMATH);
      listener.getOutputStream().close();
      List<Double> seconds = silences.lines().map(Double::valueOf).toList();
      bed.await("the end of all moves", () -> !bed.api().isMoving());
      return new Round(
          new Reaction(seconds.getFirst(), bed.api().changes().size() > moves),
          new Reaction(seconds.getLast(), !keepalivedTakeovers().equals(takeovers)),
          requests.failed());
    } finally {
      listener.destroy();
    }
  }

  private Process listen() throws Exception {
    String script = Resources.read("overload/silences.py");
    List<String> command =
        bed.vpc().router().command("python3", "-c", script, owner.name(), owner.host().primary());
    return new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
  }

  private void apply(Load load) throws Exception {
    if (load == Load.STARVED) {
      instance.demote("haproxy.service");
    }
    owner.write("/root/load.pl", Resources.read("overload/" + load.program));
    String end =
        owner.run("systemd-run --wait --collect -p RuntimeMaxSec=45 perl /root/load.pl").output();
    if (!end.contains(load == Load.MEMORY ? "code=killed" : "result: success")) {
      throw new AssertionError("the load has not run as planned: " + end);
    }
  }

  private void moveBack() throws Exception {
    if (trial.owner().equals(owner)) {
      return;
    }
    bed.await(
        "the move to the small instance",
        () -> {
          bed.lambda().runSchedule();
          bed.handoff("cleanup web");
          return bed.handoff("move web " + owner.name()).code() == 0;
        });
    bed.handoff("clear web").orFail();
    trial.awaitRest();
    bed.await("the address on the small instance", () -> trial.owner().equals(owner));
  }

  private String keepalivedTakeovers() throws Exception {
    return backup.sh("journalctl --unit=keepalived | grep -c 'Entering MASTER' || :");
  }
}

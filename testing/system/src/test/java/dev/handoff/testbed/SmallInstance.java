package dev.handoff.testbed;

import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives a machine the limits of a small instance: half of one core, 420 MB without swap, and a disk
 * that reads 125 MB/s in 3,000 operations. Any stress in the machine stays within these limits.
 *
 * <p>It uses control groups of version 1. They hide the cpu controller from the machine's systemd,
 * so all threads compete singly, and {@link #imitateWeights} has to do systemd's part.
 */
public final class SmallInstance {

  private static final String CREATE =
      """
      mkdir -p $CPU/shared $CPUSET $MEMORY $BLKIO
      echo 50000 >$CPU/cpu.cfs_quota_us
      # The machine gets its half of a core on a busy host too.
      echo 16384 >$CPU/cpu.shares
      echo $0 >$CPUSET/cpuset.cpus
      cat $CPUSET/../cpuset.mems >$CPUSET/cpuset.mems
      echo 420M >$MEMORY/memory.limit_in_bytes
      echo 0 >$MEMORY/memory.swappiness
      disk=/sys/dev/block/$(stat -c %Hd:%Ld "$1")
      [ ! -e $disk/partition ] || disk=$disk/..
      echo $(cat $disk/dev) 3000 >$BLKIO/blkio.throttle.read_iops_device
      echo $(cat $disk/dev) 125000000 >$BLKIO/blkio.throttle.read_bps_device
      # A cached page counts for the group that has read it first, so the limit would not evict it.
      sync -f "$1"
      find "$1" -type f -exec python3 -c '
      import os, sys
      for path in sys.argv[1:]:
          with open(path) as file:
              os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
      ' {} +
      """;

  /** Arguments: the system slice, and the beacon's weight. A process may end before it is moved. */
  private static final String WEIGH =
      """
      cd "$0"
      for unit in *.service; do
        mkdir -p $CPU/$unit
        for pid in $(cat $unit/cgroup.procs); do echo $pid >$CPU/$unit/cgroup.procs || :; done
      done
      echo $(($1 * 1024 / 100)) >$CPU/handoff-beacon.service/cpu.shares
      """;

  private final VirtualMachine machine;
  private final Map<String, String> groups;

  /**
   * Chooses the control groups below those of this process, and changes nothing yet.
   *
   * @throws IOException if the host lacks a controller of version 1
   */
  public SmallInstance(VirtualMachine machine) throws IOException {
    this.machine = machine;
    groups =
        Map.of(
            "CPU", group("cpu"),
            "CPUSET", group("cpuset"),
            "MEMORY", group("memory"),
            "BLKIO", group("blkio"));
  }

  private String group(String controller) throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
      String[] fields = line.split(":", 3);
      if (List.of(fields[1].split(",", -1)).contains(controller)) {
        return "/sys/fs/cgroup/" + controller + fields[2] + "/" + machine.root().getFileName();
      }
    }
    throw new IOException(
        "this host has no %s controller of version 1; boot it with systemd.unified_cgroup_hierarchy=0"
            .formatted(controller));
  }

  /** Reboots the machine within the limits, on the host's core with this number. */
  public void reboot(int core) throws IOException, InterruptedException {
    machine.goDownForReboot();
    sh(CREATE, core, machine.root());
    String join = "for group in $0; do echo $$ >$group/cgroup.procs; done; exec \"$@\"";
    String joined = sh("echo $CPU/shared $CPUSET $MEMORY $BLKIO");
    machine.setLauncher(List.of("sh", "-ec", join, joined));
    machine.boot();
  }

  /**
   * Gives each running service its own share of the CPU if the beacon's unit has a weight, as
   * systemd would. Services that start later have one share together with systemd.
   */
  public void imitateWeights() throws IOException, InterruptedException {
    String weight = machine.show("handoff-beacon", "CPUWeight");
    if (weight.matches("[0-9]{1,5}")) {
      sh(WEIGH, machine.systemSlice(), weight);
    }
  }

  /** Lets a unit's threads run only while the services that start later leave the CPU idle. */
  public void demote(String unit) {
    sh(
        """
        for pid in $(cat "$0/$1/cgroup.procs"); do
          echo $pid >$CPU/shared/cgroup.procs
          chrt --all-tasks --idle --pid 0 $pid
        done
        """,
        machine.systemSlice(),
        unit);
  }

  /** Cuts the machine's power, and removes the control groups. */
  public void remove() throws IOException, InterruptedException {
    machine.cutPower();
    sh("find $CPU $CPUSET $MEMORY $BLKIO -depth -type d -exec rmdir {} +");
  }

  private String sh(String script, Object... arguments) {
    List<String> command = new ArrayList<>(List.of("sh", "-ec", script));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    return Program.of(command).with(groups).run().orFail().output().strip();
  }
}

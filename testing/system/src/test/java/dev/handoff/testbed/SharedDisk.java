package dev.handoff.testbed;

import static org.awaitility.Awaitility.await;

import dev.handoff.testing.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * An empty volume that is attached to several machines. Each machine has a loop device of its own
 * for one image, so each caches the ext4 on it separately, as real machines do.
 *
 * <p>The kernel is asked every few milliseconds which devices are mounted. Its answer includes a
 * lazy unmount that has not finished, and a mount that only one service's namespace still has.
 */
public final class SharedDisk implements AutoCloseable {

  private static final long SAMPLE_MILLIS = 5;
  private static final long INCOMPATIBLE_FEATURES_OFFSET = 1024 + 0x60;
  private static final int NEEDS_RECOVERY = 0x4;

  /**
   * Makes ext4 drop all that it has not written yet: EXT4_IOC_SHUTDOWN with NOLOGFLUSH. Arguments:
   * the loop device, and the machine's folder in /proc. The comparison of the devices keeps the
   * call away from every other file system.
   */
  private static final String DROP_WRITES =
      """
      my ($loop, $process) = @ARGV;
      my $device = (stat $loop)[6] or die "$loop: $!";
      open my $mounts, '<', "$process/mounts" or exit; # The machine has shut down.
      for (<$mounts>) {
        my (undef, $directory, $type) = split;
        $type eq 'ext4' and open my $opened, '<', "$process/root$directory" or next;
        (stat $opened)[0] == $device or next;
        # Pause the services first, so that none of them can report an error.
        open my $freezer, '>', "$process/root/sys/fs/cgroup/system.slice/cgroup.freeze" or die $!;
        syswrite $freezer, '1';
        my $flags = pack 'L', 2;
        ioctl $opened, 0x8004587D, $flags or die "$directory: $!";
        exit;
      }
      """;

  private final Path image;
  private final Map<VirtualMachine, Path> loops = new LinkedHashMap<>();
  private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
  private final AtomicReference<@Nullable Instant> firstDoubleMount = new AtomicReference<>();

  /**
   * Creates the volume, and attaches it to running machines for this boot and all later ones.
   *
   * @param device the path that the volume has on each machine
   */
  SharedDisk(Path image, List<VirtualMachine> machines, String device)
      throws IOException, InterruptedException {
    this.image = image;
    Program.of("truncate", "--size=512M", image.toString()).run().orFail();
    for (VirtualMachine machine : machines) {
      String loop =
          Program.of("losetup", "--find", "--show", image.toString())
              .run()
              .orFail()
              .output()
              .strip();
      loops.put(machine, Path.of(loop));
      String number = Files.readString(Path.of("/sys/block", nameOf(machine), "dev")).strip();
      machine.write("/etc/tmpfiles.d/disk.conf", "b %s 0600 - - - %s\n".formatted(device, number));
      machine.sh("systemd-tmpfiles --create disk.conf");
      machine.attach(this);
    }
    var _ = sampler.scheduleWithFixedDelay(this::sample, 0, SAMPLE_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void sample() {
    if (mountedOn().size() > 1) {
      firstDoubleMount.compareAndSet(null, Instant.now());
    }
  }

  /** Returns the machines whose device the kernel has mounted now. */
  public List<VirtualMachine> mountedOn() {
    return loops.keySet().stream().filter(this::isMountedOn).toList();
  }

  /** Returns when the volume was first mounted on two machines, or empty if it never was. */
  public Optional<Instant> firstDoubleMount() {
    return Optional.ofNullable(firstDoubleMount.get());
  }

  private boolean isMountedOn(VirtualMachine machine) {
    return Files.exists(Path.of("/sys/fs/ext4", nameOf(machine)));
  }

  private String nameOf(VirtualMachine machine) {
    return String.valueOf(loopOf(machine).getFileName());
  }

  private Path loopOf(VirtualMachine machine) {
    return Objects.requireNonNull(loops.get(machine));
  }

  /**
   * Begins a machine's power loss. The kernel would otherwise unmount the volume cleanly after the
   * machine's last process, and so save the data that no program has synced.
   */
  void dropWrites(VirtualMachine machine, BootedDebian system) {
    String process = system.process().toString();
    Program.of("perl", "-e", DROP_WRITES, loopOf(machine).toString(), process).run().orFail();
  }

  /** Waits until the kernel has released the volume of a machine that is off. */
  void awaitRelease(VirtualMachine machine) {
    await("the end of the mount").until(() -> !isMountedOn(machine));
  }

  /** Returns whether the superblock says that the last mount has ended with an unmount. */
  public boolean isCleanlyUnmounted() throws IOException {
    try (InputStream in = Files.newInputStream(image)) {
      in.skipNBytes(INCOMPATIBLE_FEATURES_OFFSET);
      return (in.read() & NEEDS_RECOVERY) == 0;
    }
  }

  /** Detaches the loop devices. The kernel frees a mounted one when its machine goes off. */
  @Override
  public void close() {
    sampler.close();
    loops.values().forEach(loop -> Program.of("losetup", "--detach", loop.toString()).run());
  }
}

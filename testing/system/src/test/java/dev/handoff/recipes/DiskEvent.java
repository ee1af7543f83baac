package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import dev.handoff.testbed.Vpc;

/** What happens to a pair with a shared disk while a client commits rows. */
enum DiskEvent {
  SWITCHOVER,

  /** A switchover while a job has its working directory on the disk, so that the unmount fails. */
  BUSY_DISK,

  POWER_LOSS,

  /** The owner loses the state store and the backup, but neither its clients nor the disk. */
  PARTITION,

  /** The owner's services, including the beacon, are paused until the backup serves. */
  PAUSE,

  /** The owner's beacon is killed, and does not return in this boot. */
  DEAD_BEACON,

  BACKUP_REBOOT,

  OWNER_REBOOT,

  /** Both nodes lose their power, and boot at the same time. */
  BLACKOUT;

  /** Returns whether the clients can be served afterwards only by the other node. */
  boolean needsAMove() {
    return this != BACKUP_REBOOT && this != BLACKOUT;
  }

  /** Returns whether the owner runs on, so that only the fence can take the disk from it. */
  boolean needsTheFence() {
    return this == BUSY_DISK || this == PARTITION || this == PAUSE || this == DEAD_BEACON;
  }

  void cause(TestBed bed, VirtualMachine owner) throws Exception {
    VirtualMachine backup = bed.peerOf(owner);
    switch (this) {
      case SWITCHOVER -> bed.handoff("move db " + backup.name()).orFail();
      case BUSY_DISK -> {
        // Change the directory in the shell, or systemd would stop the job before the unmount.
        owner.sh("systemd-run sh -c 'cd /var/lib/postgresql && exec sleep infinity'");
        bed.handoff("move db " + backup.name());
      }
      case POWER_LOSS -> {
        owner.cutPower();
        assertFalse(bed.sharedDisk().isCleanlyUnmounted(), "the test bed has saved unsynced data");
      }
      case PARTITION -> {
        bed.vpc().cut(owner.host(), "{ %s, %s }".formatted(Vpc.ENDPOINTS, backup.host().primary()));
        bed.vpc().cut(backup.host(), owner.host().primary());
      }
      case PAUSE -> owner.setServicesPaused(true);
      case DEAD_BEACON ->
          owner.sh(
              """
              mkdir -p /run/systemd/system/handoff-beacon.service.d
              printf '[Service]\\nRestart=no\\n' >/run/systemd/system/handoff-beacon.service.d/dead.conf
              systemctl daemon-reload
              systemctl kill --kill-who=main --signal=KILL handoff-beacon
              """);
      case BACKUP_REBOOT -> backup.goDownForReboot();
      case OWNER_REBOOT -> owner.goDownForReboot();
      case BLACKOUT -> {
        backup.cutPower();
        owner.cutPower();
        backup.powerOn();
        owner.boot();
      }
    }
  }

  /** Undoes what is left of the event, and starts the nodes that are off. */
  void repair(TestBed bed) throws Exception {
    bed.vpc().reconnect();
    if (this == SWITCHOVER || this == BUSY_DISK) {
      bed.handoff("clear db").orFail();
    }
    bed.startAll();
  }
}

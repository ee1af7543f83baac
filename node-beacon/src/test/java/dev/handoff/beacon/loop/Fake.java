package dev.handoff.beacon.loop;

import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.TaskResult;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A service that the test controls. */
public final class Fake {

  public boolean runs;
  TaskResult start = TaskResult.OK;
  TaskResult health = TaskResult.OK;

  /** The check result while it is down. */
  TaskResult down = TaskResult.Failed.of("connection refused");

  @Nullable InspectionResult finding;

  /** The time since its start that an inspection reports. */
  @Nullable Duration age;

  Duration startDelay = LoopHarness.STEP;
  Duration inspectionDelay = LoopHarness.STEP;
  Duration stopDelay = LoopHarness.STEP;
  Duration monitorDelay = LoopHarness.STEP;
  public boolean ignoresStop;
  public boolean immortal;

  /** The task that has started it, or found it running. */
  long instance;
}

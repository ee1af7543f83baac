package dev.handoff.beacon.loop;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A service that does as a test tells it. */
final class Fake {

  boolean runs;
  TaskResult start = TaskResult.OK;
  TaskResult health = TaskResult.OK;

  /** What a check says when it does not run. */
  TaskResult down = new TaskResult.Failed("connection refused");

  @Nullable InspectionResult finding;
  Duration startDelay = World.STEP;
  Duration inspectionDelay = World.STEP;
  Duration stopDelay = World.STEP;
  Duration monitorDelay = World.STEP;
  boolean ignoresStop;
  boolean immortal;

  /** The task that has started it, or found it running. */
  long instance;
}

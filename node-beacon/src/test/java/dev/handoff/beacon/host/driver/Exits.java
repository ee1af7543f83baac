package dev.handoff.beacon.host.driver;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Records reported process exits. */
final class Exits implements SupervisedDriver.ExitListener {

  /** One process that has ended by itself. */
  record Exit(long task, String detail) {}

  private final BlockingQueue<Exit> reported = new LinkedBlockingQueue<>();

  @Override
  public void onExit(long task, String detail) {
    reported.add(new Exit(task, detail));
  }

  Exit await() throws InterruptedException {
    Exit exit = reported.poll(1, TimeUnit.MINUTES);
    if (exit == null) {
      throw new AssertionError("no process has ended");
    }
    return exit;
  }
}

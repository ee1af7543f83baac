package dev.handoff.beacon.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackgroundTest {

  @Test
  void blockedWorkDelaysNoOtherWork() throws Exception {
    int count = 50;
    CountDownLatch running = new CountDownLatch(count);

    List<Future<Boolean>> sawAllRunning =
        Stream.generate(() -> Background.submit(() -> meet(running))).limit(count).toList();

    for (Future<Boolean> each : sawAllRunning) {
      assertTrue(each.get());
    }
  }

  @Test
  void workWaitsForABusyThreadIfNoNewOneCanBeCreated() {
    List<Runnable> threads = new ArrayList<>();
    Background background =
        new Background(thread -> {
          if (!threads.isEmpty()) {
            throw new OutOfMemoryError("unable to create native thread");
          }
          threads.add(thread);
        });
    List<String> done = new ArrayList<>();

    background.start(() -> done.add("monitor"));
    background.start(() -> done.add("beat"));
    threads.getFirst().run();

    assertEquals(List.of("monitor", "beat"), done);
  }

  private static boolean meet(CountDownLatch running) throws InterruptedException {
    running.countDown();
    return running.await(30, TimeUnit.SECONDS);
  }
}

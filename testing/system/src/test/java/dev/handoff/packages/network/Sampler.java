package dev.handoff.packages.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Samples every 10 ms which machines have the VIP, according to the kernel. */
final class Sampler {

  static final int NONE = 0;
  static final int BOTH = 3;

  private static final long POLL_INTERVAL = 10_000_000;
  private static final String LOCAL = "|-- " + Namespaces.VIP + "\n";

  /**
   * One sample.
   *
   * @param at by the monotonic clock
   * @param on a bit for each machine that has the address, the first machine's is 1
   */
  record Sample(long at, int on) {}

  private final List<Path> machines;
  private final List<Sample> samples = new ArrayList<>();
  private final Thread thread;
  private volatile boolean closed;
  private volatile String broken = "";

  Sampler(List<Node> nodes) {
    machines = nodes.stream().map(Node::addresses).toList();
    thread = Thread.ofPlatform().name("sampler").start(this::run);
  }

  private void run() {
    long next = System.nanoTime();
    try {
      while (!closed) {
        int on = NONE;
        for (int i = 0; i < machines.size(); i++) {
          on |= hasAddress(machines.get(i)) ? 1 << i : 0;
        }
        add(new Sample(System.nanoTime(), on));
        next = Math.max(next + POLL_INTERVAL, System.nanoTime());
        LockSupport.parkNanos(next - System.nanoTime());
      }
    } catch (IOException e) {
      broken = String.valueOf(e);
    }
  }

  /** Returns whether a machine's routing table lists the VIP as its own. */
  static boolean hasAddress(Path table) throws IOException {
    return Files.readString(table).contains(LOCAL);
  }

  private synchronized void add(Sample sample) {
    samples.add(sample);
  }

  /** Returns the latest sample. */
  synchronized int now() {
    return samples.isEmpty() ? NONE : samples.getLast().on;
  }

  /** Returns all samples since a time. */
  synchronized List<Sample> since(long moment) {
    if (!broken.isEmpty()) {
      throw new AssertionError("the sampler has ended: " + broken);
    }
    return samples.stream().filter(sample -> sample.at >= moment).toList();
  }

  void close() throws InterruptedException {
    closed = true;
    thread.join();
  }
}

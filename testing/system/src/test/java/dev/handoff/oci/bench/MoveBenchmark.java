package dev.handoff.oci.bench;

import dev.handoff.oci.local.LocalInstallation;
import dev.handoff.testing.oci.Fault;
import dev.handoff.testing.oci.OciRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Plays failovers for {@code functions/oci/benchmarks/move}, with real beacons and the function's
 * jars. That command also runs this source file on the classes of other builds.
 *
 * <p>For each line of input, the owner loses its power. The output has a line for each request of
 * the function, from the backup's invocation to the call that moves the address: the milliseconds
 * since the invocation, the method and the path. An empty line ends each such list, and the start.
 */
final class MoveBenchmark {

  private static final List<String> NODES = List.of("node1", "node2");

  private record Arrival(long nanos, OciRequest request) {}

  private final List<Arrival> arrivals = new CopyOnWriteArrayList<>();
  private volatile boolean failingOver;

  private MoveBenchmark() {}

  /**
   * Runs until the input ends.
   *
   * @param arguments the folder of the function's jars, an empty folder, and the milliseconds that
   *     each request of the function takes
   */
  static void main(String[] arguments) throws IOException {
    try (LocalInstallation site =
        new LocalInstallation("web", NODES, Path.of(arguments[0]), Path.of(arguments[1]))) {
      new MoveBenchmark().play(site, Duration.ofMillis(Long.parseLong(arguments[2])));
    }
  }

  private void play(LocalInstallation site, Duration latency) throws IOException {
    // On a busy machine, the emulator is too slow for the first request.
    site.await("the spec is applied", () -> site.apply(100).contains("\"done\""));
    site.powerOn("node1");
    site.awaitSettled("node1");
    site.powerOn("node2");
    // These beacons make their periodic call every 5 s, and real ones once a minute. Such a call
    // would often find the failure first.
    site.oci.faults().always(call -> failingOver && invokes(call, "tick"), Fault.UNAVAILABLE);
    site.oci.faults().always(this::note, new Fault.Delay(latency));
    for (int round = 0; ; round++) {
      String owner = NODES.get(round % 2);
      String backup = NODES.get((round + 1) % 2);
      site.awaitBeats(backup, 15);
      IO.println();
      if (IO.readln() == null) {
        return;
      }
      failingOver = true;
      arrivals.clear();
      site.process(owner).losePower();
      site.awaitSettled(backup);
      failingOver = false;
      printRequests();
      site.process(owner).boot();
    }
  }

  /** Notes an urgent invocation or a request of the function. Returns whether it is the latter. */
  private boolean note(OciRequest request) {
    boolean ofFunction = request.caller().contains("..function");
    if (ofFunction || invokes(request, "beat")) {
      arrivals.add(new Arrival(System.nanoTime(), request));
    }
    return ofFunction;
  }

  private static boolean invokes(OciRequest request, String reason) {
    return request.is("POST", "20181201", "functions") && request.text().contains(reason);
  }

  private void printRequests() {
    List<Arrival> since =
        arrivals.stream().dropWhile(each -> !invokes(each.request(), "beat")).toList();
    for (Arrival each : since) {
      OciRequest request = each.request();
      long millis = (each.nanos() - since.getFirst().nanos()) / 1_000_000;
      IO.println(millis + " " + request.method() + " " + request.target().getPath());
      if (request.is("PUT", "20160918", "privateIps")) {
        return;
      }
    }
    throw new IllegalStateException("the address moved without an urgent invocation");
  }
}

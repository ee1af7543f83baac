package dev.handoff.controller;

import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.events.spec.ClusterSpec;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lets the tests of other modules look at scenes in virtual time. The nodes are fakes. */
public final class SimulatedCluster {
  private final TestCluster cluster;
  private Place place = new Place.Nowhere();

  private SimulatedCluster(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the cluster after the scene of a golden mail, such as {@code partial-start}. */
  public static SimulatedCluster after(String scene) {
    return new SimulatedCluster(
        AlertScenario.valueOf(scene.toUpperCase(Locale.ROOT).replace('-', '_')).cluster());
  }

  /** Names every row of docs/reference/faults.md. */
  public static Stream<String> faults() {
    return Stream.of(Moment.values())
        .flatMap(moment -> Stream.of(Mishap.values()).map(mishap -> moment + " " + mishap));
  }

  /** Plays one row for four minutes, and runs the observer every second. */
  public static void advance(String row, Function<SimulatedCluster, Runnable> observer) {
    String[] names = row.split(" ", -1);
    TestCluster cluster = Moment.valueOf(names[0]).set();
    Runnable look = observer.apply(new SimulatedCluster(cluster));
    look.run();
    cluster.clock.everySecond(look);
    Mishap.valueOf(names[1]).happen(cluster);
    for (int minute = 0; minute < 4; minute++) {
      cluster.schedule();
      cluster.addresses.land();
    }
  }

  public Ports ports() {
    return cluster.ports;
  }

  public ClusterSpec spec() {
    return cluster.spec;
  }

  /** Whether a client of the address gets an answer. It does not need the cloud's API for that. */
  public boolean answers() {
    Place shown = cluster.addresses.locate(cluster.spec, List.of(Specs.EIP)).getFirst().place();
    place = shown instanceof Place.Unreadable ? place : shown;
    return place instanceof Place.AtNode at && cluster.node(at.node()).answers("web", "httpd");
  }
}

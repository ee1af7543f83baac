package dev.handoff.lab.node;

import com.google.gson.JsonObject;
import dev.handoff.beacon.BeaconMain;
import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.lab.net.LinkRelays;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Launches the lab's processes with its own JVM and class path. */
public final class Beacons implements LabMachine.BeaconLauncher {

  /**
   * The production flags, except for the heap's limit. A beacon of the lab has the class path of
   * the whole command, and the JVM keeps the index of each jar that it opens on the heap.
   */
  private static final List<String> BEACON_FLAGS =
      List.of(
          "-Xmx64m",
          "-Xms8m",
          "-Xss256k",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseCompactObjectHeaders",
          "-XX:ReservedCodeCacheSize=16m",
          "-XX:MaxMetaspaceSize=48m",
          "-XX:-UsePerfData",
          "-Xshare:auto");

  /** Exit when out of memory, so the server is restarted instead of hanging. */
  private static final List<String> SERVER_FLAGS =
      List.of(
          "-Xmx32m",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-Xshare:auto");

  private final String cluster;
  private final Function<String, Map<String, String>> transports;
  private final LinkRelays relays;

  /**
   * Launches beacons of one cluster.
   *
   * @param transports the transport's part of each node's configuration
   */
  public Beacons(
      String cluster, Function<String, Map<String, String>> transports, LinkRelays relays) {
    this.cluster = cluster;
    this.transports = transports;
    this.relays = relays;
  }

  @Override
  public Process start(String node, String bootId, Path directory) throws IOException {
    Path config = directory.resolve("beacon.yaml");
    Files.writeString(config, buildBeaconConfig(node, bootId, directory));
    ProcessBuilder builder =
        new ProcessBuilder(
            JavaProcess.buildCommand(
                BEACON_FLAGS,
                ParentBoundProcess.class,
                BeaconMain.class.getName(),
                "--config",
                config.toString()));
    builder.environment().put(DemoServer.LAB_PID_ENV, Long.toString(ProcessHandle.current().pid()));
    return builder
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("beacon.log").toFile()))
        .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
        .start();
  }

  /** Writes JSON, which is valid YAML and handles quoting. */
  private String buildBeaconConfig(String node, String bootId, Path directory) throws IOException {
    JsonObject transport = new JsonObject();
    JsonObject config = new JsonObject();
    config.addProperty("cluster", cluster);
    Map<String, String> settings = transports.apply(node);
    config.addProperty("node", settings.containsKey("metadata") ? BeaconConfig.AUTO : node);
    config.addProperty("boot", bootId);
    config.addProperty("state-directory", directory.resolve("state").toString());
    settings.forEach(
        (key, value) -> ("key".equals(key) ? config : transport).addProperty(key, value));
    config.add("transport", transport);
    config.add("allow", unrestrictedAllowList());
    config.add("link", buildLinkConfig(relays.attachBeacon(node)));
    return config.toString();
  }

  private static JsonObject buildLinkConfig(LinkRelays.Route route) {
    JsonObject link = new JsonObject();
    link.addProperty("listen", LinkConfig.format(route.listen()));
    link.addProperty("advertise", LinkConfig.format(route.advertise()));
    return link;
  }

  /** Allows everything: the spec's author owns the machine. */
  private static JsonObject unrestrictedAllowList() {
    JsonObject allowed = new JsonObject();
    allowed.addProperty("commands", "any");
    allowed.addProperty("agents", "any");
    return allowed;
  }

  /** Returns the command that starts a {@link DemoServer}. */
  public static List<String> demoServerCommand() {
    return JavaProcess.buildCommand(SERVER_FLAGS, DemoServer.class);
  }
}

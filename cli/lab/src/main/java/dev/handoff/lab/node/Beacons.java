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

/** Launches the lab's beacon processes, with the same Java runtime and class path as the lab. */
public final class Beacons implements LabMachine.BeaconLauncher {

  /**
   * The JVM flags of a lab beacon. They differ from the production flags in {@code jvm.options}. Do
   * not lower the heap limit: a lab beacon has the class path of the whole {@code handoff} command,
   * and the JVM keeps the index of each opened jar on the heap.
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

  /**
   * The JVM flags of the demo server. The server exits when it runs out of memory, so that it is
   * restarted instead of hanging.
   */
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
   * Creates a launcher for the beacons of one cluster.
   *
   * @param transports returns the transport section of a node's beacon configuration, given the
   *     node's name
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
    return JavaProcess.newLabChildProcess(
            BEACON_FLAGS, "", BeaconMain.class.getName(), "--config", config.toString())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("beacon.log").toFile()))
        .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
        .start();
  }

  /**
   * Returns the content of a node's {@code beacon.yaml}. It is generated as JSON, because JSON is
   * valid YAML and the JSON library handles the quoting.
   */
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

  /**
   * Returns an allow list that permits all commands and agents, because in the lab the spec's
   * author owns the machine.
   */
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

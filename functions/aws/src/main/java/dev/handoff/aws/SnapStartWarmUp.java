package dev.handoff.aws;

import dev.handoff.aws.ec2.Ec2WarmUp;
import dev.handoff.controller.evaluation.Ports;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.dispatch.EventLog;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.crac.Context;
import org.crac.Resource;

/**
 * Warms up the function before SnapStart takes its snapshot. It simulates failovers with {@link
 * FailoverPriming}, and calls the real AWS services only to list the clusters and to read a cluster
 * that does not exist. If a service is unreachable, the warm-up logs the error and continues.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/lambda/latest/dg/snapstart-runtime-hooks-java.html">runtime
 *     hooks of SnapStart</a>
 */
final class SnapStartWarmUp implements Resource {

  private static final String RECORD_RESOURCE = "/priming/record.json";

  private final Ports ports;
  private final EventLog log;

  SnapStartWarmUp(Ports ports, EventLog log) {
    this.ports = ports;
    this.log = log;
  }

  @Override
  public void beforeCheckpoint(Context<? extends Resource> context) {
    ClusterRecord record = readJsonResource(RECORD_RESOURCE, ClusterRecord.class);
    runWarmUpStep("clusters", () -> ports.store().clusters());
    runWarmUpStep("record", () -> ports.store().read(record.spec().cluster()));
    runWarmUpStep("beats", () -> ports.channel().read(record.spec()));
    runWarmUpStep("journal", () -> ports.journal().newest(record.spec().cluster(), 1));
    runWarmUpStep("addresses", () -> locateAddresses(record.spec()));
    Ec2WarmUp.loadSdkClasses(ports.time());
    runWarmUpStep(
        "failovers",
        () ->
            log.info(
                "primed",
                Map.of("failovers", FailoverPriming.simulateFailovers(record, ports.time()))));
  }

  /**
   * Does nothing, because the connections that were open in the snapshot have expired by the time
   * it is restored.
   */
  @Override
  public void afterRestore(Context<? extends Resource> context) {}

  private void locateAddresses(ClusterSpec spec) {
    for (GroupSpec group : spec.groups()) {
      ports.addresses().locate(spec, group.addresses());
    }
  }

  private void runWarmUpStep(String stepName, Runnable step) {
    try {
      step.run();
    } catch (CloudUnavailableException | IllegalStateException e) {
      log.info("not-primed", Map.of("what", stepName, "detail", String.valueOf(e.getMessage())));
    }
  }

  private static <T> T readJsonResource(String file, Class<T> type) {
    try (InputStream in = SnapStartWarmUp.class.getResourceAsStream(file)) {
      if (in == null) {
        throw new IllegalStateException(file + " is missing from this jar");
      }
      return Json.read(new String(in.readAllBytes(), StandardCharsets.UTF_8), type);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (MalformedMessageException e) {
      throw new IllegalStateException(file + " cannot be read", e);
    }
  }
}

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
 * Warms the function before the SnapStart snapshot. It plays the {@link FailoverPriming}, and uses
 * the real ports only to read a cluster that does not exist. An unreachable service only makes the
 * snapshot less warm.
 *
 * @see <a
 *     href="https://docs.aws.amazon.com/lambda/latest/dg/snapstart-runtime-hooks-java.html">runtime
 *     hooks of SnapStart</a>
 */
final class SnapStartWarmUp implements Resource {

  private static final String RECORD = "/priming/record.json";

  private final Ports ports;
  private final EventLog log;

  SnapStartWarmUp(Ports ports, EventLog log) {
    this.ports = ports;
    this.log = log;
  }

  @Override
  public void beforeCheckpoint(Context<? extends Resource> context) {
    ClusterRecord record = read(RECORD, ClusterRecord.class);
    warmUp("clusters", () -> ports.store().clusters());
    warmUp("record", () -> ports.store().read(record.spec().cluster()));
    warmUp("beats", () -> ports.channel().read(record.spec()));
    warmUp("journal", () -> ports.journal().newest(record.spec().cluster(), 1));
    warmUp("addresses", () -> locate(record.spec()));
    Ec2WarmUp.prime(ports.time());
    warmUp(
        "failovers",
        () -> log.info("primed", Map.of("failovers", FailoverPriming.play(record, ports.time()))));
  }

  /** Does nothing: open connections have expired by now. */
  @Override
  public void afterRestore(Context<? extends Resource> context) {}

  private void locate(ClusterSpec spec) {
    for (GroupSpec group : spec.groups()) {
      ports.addresses().locate(spec, group.addresses());
    }
  }

  private void warmUp(String what, Runnable call) {
    try {
      call.run();
    } catch (CloudUnavailableException | IllegalStateException e) {
      log.info("not-primed", Map.of("what", what, "detail", String.valueOf(e.getMessage())));
    }
  }

  private static <T> T read(String file, Class<T> type) {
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

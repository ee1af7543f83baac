package dev.handoff.beacon.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MonitorLabelsTest {

  @Test
  void theOwnCheckOfACommandServiceIsLabelledAsTheUserWroteIt() {
    Duration second = Duration.ofSeconds(1);
    var monitor =
        Monitor.immediate(new Monitor.Check.Own(), second, second, Monitor.OnFail.RESTART);
    var type = new ServiceType.Command(List.of("start"), List.of("stop"), List.of("status"));
    var service =
        new Service(
            "app", type, List.of(monitor), second, second, Service.Runs.ACTIVE, null, List.of());

    assertEquals(new MonitorLabels(1, "command"), MonitorLabels.of(service, monitor));
  }
}

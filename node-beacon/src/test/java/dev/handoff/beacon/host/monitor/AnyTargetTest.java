package dev.handoff.beacon.host.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A monitor with a list of targets. */
class AnyTargetTest {

  /** Nothing listens on port 1 of the loopback interface. */
  private static final Check CLOSED = Check.Tcp.connectOnly("127.0.0.1", 1);

  @Test
  void passesIfALaterTargetAnswers() throws IOException, InterruptedException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      assertEquals(
          TaskResult.OK, run(CLOSED, Check.Tcp.connectOnly("127.0.0.1", server.getLocalPort())));
    }
  }

  @Test
  void failsIfNoneAnswers() throws InterruptedException {
    assertInstanceOf(TaskResult.Failed.class, run(CLOSED, CLOSED));
  }

  private static TaskResult run(Check... targets) throws InterruptedException {
    Duration limit = Duration.ofMinutes(1);
    Monitor monitor =
        Monitor.immediate(new Check.AnyOf(List.of(targets)), limit, limit, Monitor.OnFail.RESTART);
    return MonitorRun.run(monitor, _ -> TaskResult.OK, new Task(1));
  }
}

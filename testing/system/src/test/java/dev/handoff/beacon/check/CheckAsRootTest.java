package dev.handoff.beacon.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.beacon.Plans;
import dev.handoff.beacon.config.BeaconConfig;
import dev.handoff.beacon.config.LinkConfig;
import dev.handoff.beacon.host.state.StateDirectory;
import dev.handoff.events.spec.Monitor.Check.Command;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code handoff-beacon check} as root, which refuses programs that others can write. */
@Requires(Tool.ROOT)
class CheckAsRootTest {

  @TempDir Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void namesEveryUseOfAProgramThatOtherUsersCanWrite() throws Exception {
    Path open = Files.setAttribute(Files.createFile(folder.resolve("open")), "unix:mode", 0777);
    List<String> command = List.of(open.toString());
    try (StateDirectory state = StateDirectory.open(folder)) {
      state.savePlan(
          Plans.of(
              "1",
              Plans.process("web", command),
              Plans.service(
                  "db", new ServiceType.External(), Plans.monitor(new Command(command)))));
    }
    BeaconConfig rebooting =
        new BeaconConfig(
            "web",
            "a",
            null,
            null,
            folder,
            command,
            null,
            Plans.ALLOW_ALL,
            new BeaconConfig.TransportConfig.Http(URI.create("http://127.0.0.1:1"), "token", null),
            LinkConfig.DEFAULT);

    assertEquals(1, CheckCommand.run(rebooting, new PrintStream(out), new PrintStream(err)));
    assertEquals(
        List.of("web", "db", "self-fencing"),
        out.toString(StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.endsWith("(chmod go-w " + open + ")"))
            .map(line -> line.split(" +", -1)[1])
            .toList());
  }
}

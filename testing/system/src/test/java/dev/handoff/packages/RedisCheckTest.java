package dev.handoff.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Requires(Tool.ROOT)
final class RedisCheckTest {
  private static final Path CHECK =
      Path.of("../../infra/release/src/main/beacon/package/redis-is-primary").toAbsolutePath();

  @ParameterizedTest
  @CsvSource({
    ":, false",
    "chmod g+w ., true",
    "chmod o+w redis.conf, true",
    "chown nobody sentinel.conf, true"
  })
  void itDoesNotStayRootAmongFilesThatOthersCanChange(
      String change, boolean refuses, @TempDir Path folder) {
    String script =
        "umask 022; echo port 1 | tee redis.conf >sentinel.conf; %s; sh \"$0\" --config $PWD/redis.conf"
            .formatted(change);

    String output = Program.of("sh", "-ec", script, CHECK.toString()).run(folder).output();

    assertEquals(refuses, output.contains("another user can change"), output);
  }
}

package dev.handoff.installation;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.testing.Slow;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The checks of recorded requests accept a run that has recorded none, because a shard may call no
 * cloud. This test is in the fixed shard, and fails if they would pass there without seeing any.
 */
@Slow
final class RecordingsTest {

  @ParameterizedTest
  @ValueSource(strings = {"aws", "oci"})
  void everyModuleThatCallsTheCloudHasRecordedRequests(String cloud) {
    for (String module : Recordings.otherModules(cloud)) {
      assertFalse(
          Recordings.lines(module, cloud).isEmpty(), "run the tests of " + module + " first");
    }
  }
}

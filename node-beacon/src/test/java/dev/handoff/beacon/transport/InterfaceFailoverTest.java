package dev.handoff.beacon.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.handoff.beacon.transport.HttpCall.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InterfaceFailoverTest {

  private static final Response ANSWER = new Response(200, "{}", Map.of());

  private final Set<String> broken = new HashSet<>();
  private final List<String> tried = new ArrayList<>();
  private long nowNanos;
  private final InterfaceFailover paths =
      new InterfaceFailover(List.of("ens6", "ens5", "ens4"), () -> nowNanos);

  @Test
  void theFirstPathIsTakenWhileItWorks() throws Exception {
    send();
    send();

    assertEquals(List.of("ens6", "ens6"), tried);
  }

  @Test
  void fallsBackToNextPath() throws Exception {
    broken.add("ens6");

    assertEquals(ANSWER, send());
    assertEquals(List.of("ens6", "ens5"), tried);
  }

  @Test
  void prefersFallbackForAWhile() throws Exception {
    broken.add("ens6");
    send();
    tried.clear();
    broken.clear();

    nowNanos += InterfaceFailover.FAILBACK_DELAY.toNanos();
    send();
    nowNanos += 1;
    send();

    assertEquals(List.of("ens5", "ens6"), tried);
  }

  @Test
  void returnsToPrimaryIfFallbackFails() throws Exception {
    broken.add("ens6");
    send();
    tried.clear();
    broken.clear();
    broken.add("ens5");

    send();

    assertEquals(List.of("ens5", "ens6"), tried);
  }

  @Test
  void reportsErrorsOfAllPaths() {
    broken.addAll(List.of("ens6", "ens5", "ens4"));

    IOException failure = assertThrows(IOException.class, this::send);

    assertEquals("by ens6: java.io.IOException: ens6 is cut", failure.getMessage());
    assertEquals(2, failure.getSuppressed().length);
  }

  private Response send() throws IOException {
    return paths.send(path -> {
      tried.add(path);
      if (broken.contains(path)) {
        throw new IOException(path + " is cut");
      }
      return ANSWER;
    });
  }
}

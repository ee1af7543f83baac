package dev.handoff.beacon.host.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Monitor.StatusRange;
import dev.handoff.testing.Slow;
import dev.handoff.testing.http.LoopbackServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs checks against a real web server. */
class HttpCheckTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The OCF agent's pattern for the end of Apache's status page. */
  private static final String STATUS_PAGE = "(?i)</ *html *>";

  private final LoopbackServer server = LoopbackServer.start(this::answer);
  private volatile int status = 200;
  private volatile String body = "";
  private volatile @Nullable String askedFor;

  @AfterEach
  void stop() {
    server.close();
  }

  private void answer(HttpExchange exchange) throws IOException {
    askedFor = exchange.getRequestHeaders().getFirst("Host");
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("Location", "http://127.0.0.1:1/elsewhere");
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(bytes);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 204, 299, 304})
  void acceptsExpectedStatus(int answered) {
    status = answered;

    assertEquals(TaskResult.OK, run(http(statuses(200, 299, 304, 304), null)));
  }

  @ParameterizedTest
  @ValueSource(ints = {302, 404, 503})
  void rejectsOtherStatus(int answered) {
    status = answered;

    assertEquals(
        TaskResult.Failed.of("answered status " + answered),
        run(http(statuses(200, 299, 304, 304), null)));
  }

  @Test
  void doesNotFollowRedirects() {
    status = 302;

    assertEquals(TaskResult.OK, run(http(statuses(302, 302), null)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"<html>ok</html>", "<HTML>\n</HTML >\n"})
  void findsTheEndOfAStatusPage(String page) {
    body = page;

    assertEquals(TaskResult.OK, run(http(List.of(), STATUS_PAGE)));
  }

  @Test
  void findsScoreboardInMachineReadableStatus() {
    body = "Total Accesses: 1\nBusyWorkers: 1\nScoreboard: _W__....\n";

    assertEquals(TaskResult.OK, run(http(List.of(), "(?m)^Scoreboard:")));
  }

  @Test
  void reportsUnmatchedPattern() {
    body = "It works!";

    assertEquals(
        TaskResult.Failed.of(
            "answered status 200, but its body has nothing that matches " + STATUS_PAGE),
        run(http(List.of(), STATUS_PAGE)));
  }

  @Test
  void searchesBodyOfExpectedError() {
    status = 503;
    body = "down for maintenance";

    assertEquals(TaskResult.OK, run(http(statuses(503, 503), "maintenance")));
  }

  @Test
  void searchesNoFurtherThanTheBeginningOfALargeBody() {
    body = "x".repeat(HttpCheck.MAX_BODY_BYTES - 3) + "end" + "beyond";

    assertEquals(TaskResult.OK, run(http(List.of(), "end")));
    assertInstanceOf(TaskResult.Failed.class, run(http(List.of(), "beyond")));
  }

  @Test
  @Slow // The request shares the timeout with the search, and must not use it up on a busy machine.
  void searchTimeoutIsUnknown() {
    body = "a".repeat(60) + "!";

    TaskResult outcome =
        new HttpCheck(http(List.of(), "(?:(?:a+)+)+b"), Duration.ofSeconds(5), new Task(1)).run();

    assertEquals(
        new TaskResult.Unknown("the search for (?:(?:a+)+)+b in its body took too long"), outcome);
  }

  @Test
  void invalidPatternIsUnknown() {
    assertInstanceOf(TaskResult.Unknown.class, run(http(List.of(), "(")));
  }

  @Test
  void abortsCancelledSearch() {
    Task task = new Task(1);
    task.kill();

    assertEquals(
        BodySearch.Result.GIVEN_UP,
        BodySearch.find("(?:(?:a+)+)+b", "a".repeat(60) + "!", Duration.ofHours(1), task));
  }

  @Test
  void cannotUseAPatternThatNeedsMoreStackThanThereIs() {
    assertEquals(
        BodySearch.Result.UNUSABLE,
        BodySearch.find("(?:a|b)*c", "ab".repeat(1 << 22), Duration.ofHours(1), new Task(1)));
  }

  @Test
  void sendsConfiguredHost() {
    assertEquals(
        TaskResult.OK, run(new Check.Http(url(), List.of(), null, "www.example.com:81", null)));

    assertEquals("www.example.com:81", askedFor);
  }

  @Test
  void hostDefaultsToUrl() {
    assertEquals(TaskResult.OK, run(Check.Http.ofUrl(url())));

    assertTrue(url().contains("//" + askedFor + "/"), () -> "asked for " + askedFor);
  }

  @Test
  void readsNoCertificatesWhereNoneAreNeeded() {
    TaskResult outcome =
        new HttpCheck(Check.Http.ofUrl(url()), TIMEOUT, new Task(1))
            .run(
                NameLookup.SYSTEM,
                () -> {
                  throw new AssertionError("they cost 5 MB");
                });

    assertEquals(TaskResult.OK, outcome);
  }

  private Check.Http http(List<StatusRange> statuses, @Nullable String pattern) {
    return new Check.Http(url(), statuses, pattern, null, null);
  }

  private static List<StatusRange> statuses(int from, int to) {
    return List.of(new StatusRange(from, to));
  }

  private static List<StatusRange> statuses(int from, int to, int otherFrom, int otherTo) {
    return List.of(new StatusRange(from, to), new StatusRange(otherFrom, otherTo));
  }

  private static TaskResult run(Check.Http check) {
    return new HttpCheck(check, TIMEOUT, new Task(1)).run();
  }

  private String url() {
    return "http://127.0.0.1:" + server.port() + "/";
  }

  @Test
  void triesEveryAddressOfANameAndAsksForThatName() {
    NameLookup names =
        new NameLookup(_ ->
            new InetAddress[] {InetAddress.ofLiteral("::1"), InetAddress.ofLiteral("127.0.0.1")});
    Check.Http check = Check.Http.ofUrl(url().replace("127.0.0.1", "shop.test"));

    assertEquals(
        TaskResult.OK,
        new HttpCheck(check, TIMEOUT, new Task(1)).run(names, NamedTls::defaultTrustManagers));
    assertEquals("shop.test:" + server.port(), askedFor);
  }
}

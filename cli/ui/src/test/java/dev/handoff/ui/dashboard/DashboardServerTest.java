package dev.handoff.ui.dashboard;

import static dev.handoff.ui.dashboard.SampleViews.begun;
import static dev.handoff.ui.dashboard.SampleViews.changed;
import static dev.handoff.ui.dashboard.SampleViews.journal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.GroupState;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the dashboard over HTTP. */
@SuppressWarnings("NullAway.Init") // set before each test
final class DashboardServerTest {

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final FakeClient contact = new FakeClient();
  private DashboardServer page;

  @BeforeEach
  void open() throws IOException {
    page = DashboardServer.open(contact, 0, new SystemTime());
  }

  @AfterEach
  void close() {
    page.close();
  }

  @Test
  void servesThePageAndItsAssets() throws Exception {
    String html = get("").body();

    Matcher wanted = Pattern.compile("<(?!a )[^>]*(?:src|href)=\"([^\"#]+)\"").matcher(html);
    int found = 0;
    while (wanted.find()) {
      assertEquals(200, get(wanted.group(1)).statusCode(), wanted.group(1));
      found++;
    }
    assertTrue(found >= 4, "found " + found + " files");
  }

  @ParameterizedTest
  @ValueSource(strings = {"page.js", "list.js"})
  void servesAllScriptImports(String script) throws Exception {
    HttpResponse<String> reply = get(script);

    assertEquals("text/javascript; charset=utf-8", header(reply, "Content-Type"));
    Matcher imported = Pattern.compile("from \"\\./([a-z]+\\.js)\"").matcher(reply.body());
    while (imported.find()) {
      servesAllScriptImports(imported.group(1));
    }
  }

  @Test
  void pageHasNoExternalReferences() throws Exception {
    for (String name : new String[] {"", "page.css", "page.js", "dom.js", "picture.js"}) {
      assertFalse(
          get(name).body().replace("http://www.w3.org/2000/svg", "").contains("//www"), name);
    }
    String policy = String.valueOf(header(get(""), "Content-Security-Policy"));
    assertTrue(policy.startsWith("default-src 'self';"), policy);
    assertTrue(policy.contains("frame-ancestors 'none'"), policy);
    assertEquals("no-store", header(get("state"), "Cache-Control"));
    assertEquals("nosniff", header(get("state"), "X-Content-Type-Options"));
    assertNull(header(get("state"), "Access-Control-Allow-Origin"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "../dashboard/page.js", "%2e%2e/page.js", "Page.class"})
  void doesNotServeOtherFiles(String path) throws Exception {
    assertEquals(404, get(path).statusCode());
  }

  @Test
  void requiresTheSecretUrl() throws Exception {
    URI root = page.address().resolve("/");

    HttpResponse<String> none = send(HttpRequest.newBuilder(root.resolve("state")));
    HttpResponse<String> near =
        send(HttpRequest.newBuilder(URI.create(chopped(page.address().toString()) + "/state")));

    assertEquals(404, none.statusCode());
    assertEquals(404, near.statusCode());
    assertFalse(near.body().contains("shop"), near.body());
  }

  private static String chopped(String address) {
    return address.substring(0, address.length() - 2);
  }

  @Test
  void listensOnLoopbackWithANewUrlEachStart() throws Exception {
    assertTrue(InetAddress.getByName(page.address().getHost()).isLoopbackAddress());
    try (DashboardServer other = DashboardServer.open(new FakeClient(), 0, new SystemTime())) {
      assertNotEquals(other.address().getPath(), page.address().getPath());
    }
  }

  @Test
  void rejectsForeignHostHeader() throws Exception {
    String reply = raw("GET " + page.address().getPath() + "state HTTP/1.1\r\nHost: evil.example");

    assertTrue(reply.startsWith("HTTP/1.1 403"), reply);
    assertFalse(reply.contains("\"shop\""), reply);
  }

  @Test
  void anotherOriginAndAnotherMethodAreRefused() throws Exception {
    HttpRequest.Builder state = HttpRequest.newBuilder(page.address().resolve("state"));

    assertEquals(403, send(state.copy().header("Origin", "http://evil.example")).statusCode());
    assertEquals(403, send(state.copy().POST(HttpRequest.BodyPublishers.noBody())).statusCode());
  }

  @Test
  void redirectsWithoutTrailingSlash() throws Exception {
    String address = page.address().toString();

    HttpResponse<String> reply =
        send(HttpRequest.newBuilder(URI.create(address.substring(0, address.length() - 1))));

    assertEquals(308, reply.statusCode());
    assertEquals(page.address().getPath(), header(reply, "Location"));
  }

  @Test
  void theStateIsJson() throws Exception {
    JsonObject state = JsonParser.parseString(get("state").body()).getAsJsonObject();

    assertEquals("a test", state.get("where").getAsString());
    assertEquals("shop", state.getAsJsonObject("view").get("cluster").getAsString());
    assertEquals(
        "web is served by a.", state.getAsJsonObject("headline").get("title").getAsString());
    assertEquals(3, state.getAsJsonObject("timeline").getAsJsonArray("lanes").size());
  }

  @Test
  void unreadableStateIsAnError() throws Exception {
    contact.failure = new ClusterClientException("the store does not answer", false);

    assertEquals(503, get("state").statusCode());
    assertEquals("the store does not answer", get("explain/web").body());
  }

  @Test
  void internalErrorGetsAResponse() throws Exception {
    contact.fault = new IllegalStateException("broken");

    assertEquals(500, get("explain/web").statusCode());
    assertEquals("IllegalStateException: broken", get("explain/web").body());
  }

  @Test
  void doesNotPollWithoutWatchers() throws Exception {
    get("");
    get("page.js");

    assertEquals(0, contact.beatReads.get() + contact.statuses.get());
    try (Events events = new Events()) {
      events.next("beats");
    }
    assertTrue(contact.beatReads.get() > 0);
  }

  @Test
  void explanationMatchesTheCommandLine() throws Exception {
    JsonObject answer = JsonParser.parseString(get("explain/web").body()).getAsJsonObject();

    assertEquals("a", answer.get("owner").getAsString());
    assertEquals(404, get("explain/wbe").statusCode());
  }

  @Test
  void streamSendsFullStateThenChanges() throws Exception {
    try (Events events = new Events()) {
      assertEquals("web is served by a.", title(events.next("state")));
      JsonObject first = events.next("beats");
      assertEquals(2, first.getAsJsonArray("beatTraces").size());
      assertTrue(first.get("pollIntervalMillis").getAsLong() > 0);

      contact.view =
          SampleViews.view(
              SampleViews.group(GroupState.ACTIVE, "b", null, 2), contact.view.nodes());
      contact.revision = "2";

      assertEquals("web is served by b.", title(events.next("state")));
      JsonObject beats = events.next("beats");
      assertFalse(
          beats
              .getAsJsonArray("beatTraces")
              .get(0)
              .getAsJsonObject()
              .getAsJsonArray("ticks")
              .isEmpty());
    }
  }

  @Test
  void streamReportsReadErrorAndRecovery() throws Exception {
    try (Events events = new Events()) {
      events.next("state");
      contact.failure = new ClusterClientException("the store does not answer", false);

      assertEquals(
          "the store does not answer", events.next("poll-error").get("message").getAsString());
      contact.failure = null;
      events.next("beats");
    }
  }

  @Test
  void laterBrowserGetsTheState() throws Exception {
    try (Events first = new Events();
        Events second = new Events()) {
      first.next("beats");

      assertEquals("web is served by a.", title(second.next("state")));
    }
  }

  @Test
  void closeEndsStreamsAndClosesTheClient() throws Exception {
    try (Events events = new Events()) {
      events.next("beats");
      page.close();

      events.drain();
    }
    assertTrue(contact.closed);
  }

  @Test
  void reportHasItsOwnFileName() throws Exception {
    contact.journal = journal(60, begun("a", "b", 4), 59, changed("a", "b", 4));

    HttpResponse<String> reply = get("report?group=web&epoch=4");

    assertEquals(
        "attachment; filename=\"handoff-shop-web-4.html\"", header(reply, "Content-Disposition"));
    assertTrue(reply.body().contains("web: moved a → b in 940 ms"), reply.body());
    assertEquals(404, get("report?group=web&epoch=5").statusCode());
    assertEquals(400, get("report?group=web&epoch=four").statusCode());
  }

  private static String title(JsonObject state) {
    return state.getAsJsonObject("headline").get("title").getAsString();
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(URI.create(page.address() + path)));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return HTTP.send(request.build(), BodyHandlers.ofString());
  }

  private static @Nullable String header(HttpResponse<?> reply, String name) {
    return reply.headers().firstValue(name).orElse(null);
  }

  /** Sends a raw request, because the JDK client cannot set Host. */
  private String raw(String head) throws IOException {
    try (Socket socket = new Socket(page.address().getHost(), page.address().getPort())) {
      socket
          .getOutputStream()
          .write((head + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Reads server-sent events as they come. */
  private final class Events implements AutoCloseable {

    private final InputStream in;
    private final BufferedReader lines;

    Events() throws IOException, InterruptedException {
      HttpRequest request = HttpRequest.newBuilder(page.address().resolve("events")).build();
      HttpResponse<InputStream> reply = HTTP.send(request, BodyHandlers.ofInputStream());
      assertEquals("text/event-stream; charset=utf-8", header(reply, "Content-Type"));
      in = reply.body();
      lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    /** Skips to the next event with this name. */
    JsonObject next(String name) throws IOException {
      String event = null;
      while (true) {
        String line = lines.readLine();
        if (line == null) {
          throw new AssertionError("the events ended before " + name);
        }
        if (line.startsWith("event: ")) {
          event = line.substring("event: ".length());
        } else if (line.startsWith("data: ") && name.equals(event)) {
          return JsonParser.parseString(line.substring("data: ".length())).getAsJsonObject();
        }
      }
    }

    /** Reads until the stream ends or fails. */
    void drain() {
      try {
        String line = lines.readLine();
        while (line != null) {
          line = lines.readLine();
        }
      } catch (IOException e) {
        assertFalse(String.valueOf(e.getMessage()).isEmpty());
      }
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}

package dev.handoff.lab.client;

import dev.handoff.controller.evaluation.Operator;
import dev.handoff.controller.port.CloudUnavailableException;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import dev.handoff.lab.Lab;
import dev.handoff.ui.http.LocalHttpServer;
import dev.handoff.ui.http.LocalHttpServer.Reply;
import dev.handoff.ui.http.LocalHttpServer.Request;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** Lets other processes of this user talk to the lab. */
public final class OperatorEndpoint {

  /**
   * Body of a command request.
   *
   * @param by the user
   */
  record CommandRequest(String by, OperatorCommand command) {}

  /**
   * Body of the reply with the stored text of the spec.
   *
   * @param text null: there is none
   */
  record SpecText(@Nullable String text) {}

  static final int REFUSED = 409;
  static final int UNAVAILABLE = 503;
  private static final int MAX_ENTRIES = 1_000;

  private final Lab lab;
  private final String token;

  private OperatorEndpoint(Lab lab, String token) {
    this.lab = lab;
    this.token = token;
  }

  /** Registers the handlers, which require the token. */
  public static void open(LocalHttpServer server, Lab lab, String token) {
    OperatorEndpoint endpoint = new OperatorEndpoint(lab, token);
    server.handle("/operator", request -> endpoint.ifTrusted(request, endpoint::operate));
    server.handle("/preview", request -> endpoint.ifTrusted(request, endpoint::preview));
    server.handle("/status", request -> endpoint.ifTrusted(request, endpoint::status));
    server.handle("/explain", request -> endpoint.ifTrusted(request, endpoint::explain));
    server.handle("/history", request -> endpoint.ifTrusted(request, endpoint::history));
    server.handle("/newest-beats", request -> endpoint.ifTrusted(request, endpoint::newestBeats));
    server.handle("/record", request -> endpoint.ifTrusted(request, endpoint::record));
    server.handle("/spec", request -> endpoint.ifTrusted(request, endpoint::specText));
  }

  private Reply ifTrusted(Request request, java.util.function.Function<Request, Reply> handler) {
    boolean trusted =
        MessageDigest.isEqual(
            token.getBytes(StandardCharsets.US_ASCII),
            request.token().getBytes(StandardCharsets.UTF_8));
    return trusted ? handler.apply(request) : Reply.refused(403, "invalid token");
  }

  private Reply operate(Request request) {
    CommandRequest parsed;
    try {
      parsed = Json.read(request.body(), CommandRequest.class);
    } catch (MalformedMessageException e) {
      return Reply.refused(400, String.valueOf(e.getMessage()));
    }
    return switch (lab.operate(parsed.command(), parsed.by())) {
      case Operator.Reply.Done done -> Reply.json(Json.write(done.message()));
      case Operator.Reply.Refused refused -> Reply.refused(REFUSED, refused.why());
      case Operator.Reply.Unavailable no -> Reply.refused(UNAVAILABLE, no.why());
    };
  }

  private Reply preview(Request request) {
    try {
      return Reply.json(Json.write(lab.preview(Json.read(request.body(), OperatorCommand.class))));
    } catch (MalformedMessageException e) {
      return Reply.refused(400, String.valueOf(e.getMessage()));
    }
  }

  private Reply status(Request request) {
    return lab.view().map(view -> Reply.json(Json.write(view))).orElseGet(this::gone);
  }

  private Reply gone() {
    return Reply.refused(REFUSED, "there is no cluster " + lab.spec().cluster() + " any more");
  }

  private Reply newestBeats(Request request) {
    return lab.newestBeats().map(beats -> Reply.json(Json.write(beats))).orElseGet(this::gone);
  }

  private Reply record(Request request) {
    return lab.record().map(record -> Reply.json(Json.write(record))).orElseGet(this::gone);
  }

  private Reply specText(Request request) {
    try {
      return Reply.json(Json.write(new SpecText(lab.specText().orElse(null))));
    } catch (CloudUnavailableException e) {
      return Reply.refused(UNAVAILABLE, String.valueOf(e.getMessage()));
    }
  }

  private Reply explain(Request request) {
    String group = request.path();
    return lab.explain(group)
        .map(answer -> Reply.json(Json.write(answer)))
        .orElse(Reply.refused(REFUSED, "there is no group or resource '" + group + "'"));
  }

  private Reply history(Request request) {
    int limit;
    try {
      limit = Math.clamp(Integer.parseInt(request.path()), 1, MAX_ENTRIES);
    } catch (NumberFormatException e) {
      return Reply.refused(400, "expected /history/NUMBER");
    }
    return Reply.json(Json.write(lab.journal(limit)));
  }
}

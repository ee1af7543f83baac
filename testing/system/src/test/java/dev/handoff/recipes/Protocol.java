package dev.handoff.recipes;

import dev.handoff.testbed.Namespace;
import dev.handoff.testing.Program;

/**
 * A short request, as a line for the shell. It exits with 0 if the server at {@code $0} answers.
 */
enum Protocol {
  HTTP("exec curl --noproxy '*' --silent --fail --max-time 1 http://$0/"),

  /** An upload that takes half a second to send. */
  SLOW_UPLOAD(
      "{ echo a; sleep 0.5; echo b; } | curl --noproxy '*' --silent --fail --max-time 1.5"
          + " --header Expect: --upload-file - http://$0/upload"),

  /** dig discards an answer that comes from another address than it has asked. */
  DNS("dig +notcp +short +tries=1 +timeout=1 @$0 db.internal | grep -qxF 10.0.8.10");

  final String request;

  Protocol(String request) {
    this.request = request;
  }

  /** Makes one request. */
  boolean answers(Namespace client, String server) {
    return Program.of(client.command("sh", "-c", request, server)).run().code() == 0;
  }
}

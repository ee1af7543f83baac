package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor.Check;
import java.io.IOException;
import java.net.BindException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks HAProxy's worker for {@code show info}. A frozen worker does not answer. One with dead
 * backends, TLS or a full {@code maxconn} does.
 *
 * <p>The beacon is root, and a stats socket takes commands that change the proxy. So a spec chooses
 * only the path, and never the line.
 *
 * @param sockets tried in turn, until one accepts the connection
 */
record HaproxyCheck(List<CliSocket> sockets) {

  /** Debian's and Red Hat's stats sockets, and the master socket of Debian's unit. */
  private static final List<CliSocket> DEFAULT_SOCKETS =
      List.of(
          CliSocket.stats("/run/haproxy/admin.sock"),
          CliSocket.stats("/var/lib/haproxy/stats"),
          CliSocket.master("/run/haproxy-master.sock"));

  /** A socket of HAProxy's command line, and the line that reaches the worker there. */
  record CliSocket(String path, String command) {

    static CliSocket stats(String path) {
      return new CliSocket(path, "show info\n");
    }

    /** The master refuses connections for about 0.1 s in each reload, which 'fall' tolerates. */
    static CliSocket master(String path) {
      return new CliSocket(path, "@1 show info\n");
    }
  }

  static HaproxyCheck of(Check.Haproxy check) {
    String socket = check.socket();
    return new HaproxyCheck(socket == null ? DEFAULT_SOCKETS : List.of(CliSocket.stats(socket)));
  }

  TaskResult run(Duration timeout, Task task) {
    ExpectedReply info = new ExpectedReply("Name: HAProxy", timeout, task);
    List<TaskResult> errors = new ArrayList<>();
    for (CliSocket cli : sockets) {
      try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
        task.onKill(() -> MonitorRun.closeQuietly(channel));
        // A frozen worker's queue fills up, and a blocking connect would then wait without a limit.
        channel.configureBlocking(false);
        channel.connect(UnixDomainSocketAddress.of(cli.path()));
        channel.configureBlocking(true);
        channel.finishConnect();
        channel.write(ByteBuffer.wrap(cli.command().getBytes(StandardCharsets.US_ASCII)));
        return info.readAndEvaluate(Channels.newInputStream(channel));
      } catch (BindException e) {
        // So the JDK reports EACCES. Nothing is known about a proxy that the beacon may not ask.
        errors.add(new TaskResult.Unknown(cli.path() + ": " + MonitorRun.describeError(e)));
      } catch (IOException e) {
        errors.add(MonitorRun.classifyError(e, timeout));
      }
    }
    return switch (MonitorRun.selectErrorToReport(errors)) {
      case TaskResult.Failed _ when sockets.size() > 1 ->
          TaskResult.Failed.needingRestart(
              "accepts no connection on %s or another usual socket"
                  .formatted(sockets.getFirst().path()));
      case TaskResult other -> other;
    };
  }
}

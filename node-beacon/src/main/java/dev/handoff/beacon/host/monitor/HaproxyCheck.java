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
 * A health check that sends {@code show info} to HAProxy's worker process. A hung worker does not
 * answer. A worker still answers if its backends are down, it uses TLS, or it has reached {@code
 * maxconn}.
 *
 * <p>The spec can choose only the socket's path and never the command, because the beacon runs as
 * root and a stats socket also accepts commands that change the proxy.
 *
 * @param sockets the sockets to try in order, until one accepts the connection
 */
record HaproxyCheck(List<CliSocket> sockets) {

  /**
   * The sockets to try if the spec names none: the HAProxy stats sockets of Debian and Red Hat, and
   * the master socket of Debian's unit.
   */
  private static final List<CliSocket> DEFAULT_SOCKETS =
      List.of(
          CliSocket.stats("/run/haproxy/admin.sock"),
          CliSocket.stats("/var/lib/haproxy/stats"),
          CliSocket.master("/run/haproxy-master.sock"));

  /**
   * The path of an HAProxy CLI socket, and the command that gets a reply from the worker process
   * through that socket.
   */
  record CliSocket(String path, String command) {

    static CliSocket stats(String path) {
      return new CliSocket(path, "show info\n");
    }

    /**
     * Returns a socket of HAProxy's master process, with a command that the master forwards to the
     * worker. The master refuses connections for about 0.1 s during each reload, which the
     * monitor's {@code fall} threshold tolerates.
     */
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
        // Connect without blocking, because a hung worker's accept queue fills up, and a blocking
        // connect would then wait forever.
        channel.configureBlocking(false);
        channel.connect(UnixDomainSocketAddress.of(cli.path()));
        channel.configureBlocking(true);
        channel.finishConnect();
        channel.write(ByteBuffer.wrap(cli.command().getBytes(StandardCharsets.US_ASCII)));
        return info.readAndEvaluate(Channels.newInputStream(channel));
      } catch (BindException e) {
        // The JDK reports EACCES as a BindException. Treat the result as unknown, because a missing
        // permission does not show whether the proxy is healthy.
        errors.add(new TaskResult.Unknown(cli.path() + ": " + MonitorRun.describeError(e)));
      } catch (IOException e) {
        errors.add(MonitorRun.classifyError(e, timeout));
      }
    }
    return switch (MonitorRun.selectErrorToReport(errors)) {
      case TaskResult.Failed _ when sockets.size() > 1 ->
          TaskResult.Failed.of(
              "accepts no connection on %s or another usual socket"
                  .formatted(sockets.getFirst().path()));
      case TaskResult other -> other;
    };
  }
}

package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.host.exec.CommandRun;
import dev.handoff.beacon.host.exec.CommandRun.Result;
import dev.handoff.beacon.host.exec.Task;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import jdk.net.ExtendedSocketOptions;

/**
 * Runs the health checks that work for any service type. An error caused by the service is a
 * failure. A local error, such as a missing command, an unresolved name or a lack of file
 * descriptors, gives an unknown result.
 */
public final class MonitorRun {

  /**
   * The maximum number of bytes that are read of a UDP reply or a server's greeting. The rest is
   * dropped.
   */
  static final int MAX_REPLY_BYTES = 4096;

  private MonitorRun() {}

  /**
   * Checks that the server accepts a TCP connection. If the check expects a greeting, the server
   * must also send that greeting.
   */
  static TaskResult checkTcp(Check.Tcp check, Duration timeout, Task task) {
    return checkTcp(check, timeout, task, NameLookup.SYSTEM);
  }

  static TaskResult checkTcp(Check.Tcp check, Duration timeout, Task task, NameLookup nameLookup) {
    String expect = check.expect();
    ExpectedReply greeting = expect == null ? null : new ExpectedReply(expect, timeout, task);
    return nameLookup.tryEachAddress(
        check.host(),
        timeout,
        (address, connectTimeout) -> {
          try (Socket socket = new Socket()) {
            task.onKill(() -> closeQuietly(socket));
            socket.connect(
                new InetSocketAddress(address, check.port()), toTimeoutMillis(connectTimeout));
            return greeting == null
                ? TaskResult.OK
                : greeting.readAndEvaluate(socket.getInputStream());
          }
        });
  }

  /**
   * Runs an outside check, which tests another node's service as a client would. A TCP check that
   * expects no greeting aborts the handshake before the server sees the connection, because MariaDB
   * and OpenSSH lock out a host that keeps connecting without logging in.
   *
   * <p>A local monitor must complete the handshake instead. An aborted handshake would not start a
   * socket-activated service, and would never fill the backlog of a hung server.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for the check
   */
  public static TaskResult runOutsideCheck(Monitor monitor, Task task) throws InterruptedException {
    return monitor.check() instanceof Check.Tcp check && check.expect() == null
        ? checkTcpHalfOpen(check, monitor.timeout(), task)
        : run(monitor, _ -> new TaskResult.Unknown("is not an outside check"), task);
  }

  /**
   * Checks that the server's kernel answers a SYN, without completing the TCP handshake.
   *
   * <p>The local kernel delays the last ACK of the handshake for 200 ms, and closing the socket
   * sends a reset instead. If this thread is paused for longer, the server sees one connection, but
   * the result is the same.
   */
  private static TaskResult checkTcpHalfOpen(Check.Tcp check, Duration timeout, Task task) {
    return NameLookup.SYSTEM.tryEachAddress(
        check.host(),
        timeout,
        (address, connectTimeout) -> {
          try (Socket socket = new Socket()) {
            task.onKill(() -> closeQuietly(socket));
            socket.setOption(ExtendedSocketOptions.TCP_QUICKACK, false);
            socket.setSoLinger(true, 0);
            socket.connect(
                new InetSocketAddress(address, check.port()), toTimeoutMillis(connectTimeout));
          } catch (SocketException e) {
            // Treat a reset as success, because the server accepted the connection before resetting
            // it. A closed port gives "Connection refused" instead. A reset can occur if this
            // thread is paused long enough for the handshake to complete.
            if (!messageContains(e, "Connection reset") && !messageContains(e, "Broken pipe")) {
              throw e;
            }
          }
          return TaskResult.OK;
        });
  }

  /** Sends a UDP datagram, and checks that the server sends the expected reply. */
  static TaskResult checkUdp(Check.Udp check, Duration timeout, Task task) {
    byte[] payload = check.send().getBytes(StandardCharsets.ISO_8859_1);
    String expect = check.expect();
    return NameLookup.SYSTEM.tryEachAddress(
        check.host(),
        timeout,
        (address, attemptTimeout) -> {
          ExpectedReply expected =
              expect == null ? null : new ExpectedReply(expect, attemptTimeout, task);
          byte[] reply =
              exchangeDatagram(
                  new InetSocketAddress(address, check.port()), payload, attemptTimeout, task);
          return expected == null ? TaskResult.OK : expected.evaluateReply(reply);
        });
  }

  /** Sends one datagram, and returns the first reply from the server's address and port. */
  static byte[] exchangeDatagram(
      InetSocketAddress server, byte[] payload, Duration timeout, Task task) throws IOException {
    try (DatagramSocket socket = new DatagramSocket()) {
      task.onKill(socket::close);
      socket.connect(server);
      socket.setSoTimeout(toTimeoutMillis(timeout));
      socket.send(new DatagramPacket(payload, payload.length));
      DatagramPacket reply = new DatagramPacket(new byte[MAX_REPLY_BYTES], MAX_REPLY_BYTES);
      socket.receive(reply);
      return Arrays.copyOf(reply.getData(), reply.getLength());
    } catch (PortUnreachableException e) {
      // Supply a message, because PortUnreachableException has none.
      throw new IOException("nothing listens", e);
    } catch (UncheckedIOException e) {
      // Unwrap the exception, because connect() reports a missing route as an UncheckedIOException.
      throw e.getCause();
    }
  }

  /** Runs the check's command, and returns success if the command exits with 0. */
  static TaskResult checkCommand(Check.Command check, Task task) throws InterruptedException {
    return switch (CommandRun.run(check.command(), task)) {
      case Result.Exited r ->
          r.code() == 0 ? new TaskResult.Ok(r.warning()) : TaskResult.Failed.of(r.describe());
      case Result.NotRun r -> new TaskResult.Unknown("cannot be run: " + r.reason());
    };
  }

  /**
   * Converts a connection error to a check result. Certificate errors and local errors, such as a
   * lack of file descriptors, give an unknown result. All other errors are failures.
   */
  static TaskResult classifyError(IOException e, Duration timeout) {
    if (e instanceof SocketTimeoutException) {
      return TaskResult.timedOut(timeout);
    }
    if (e instanceof ConnectException) {
      return TaskResult.Failed.of(describeError(e));
    }
    boolean localError =
        hasCause(e, CertificateException.class)
            || messageContains(e, "Too many open files")
            || messageContains(e, "Operation not permitted");
    return localError
        ? new TaskResult.Unknown(describeError(e))
        : TaskResult.Failed.of(describeError(e));
  }

  /**
   * Returns the result to report when no target of a check has succeeded: the first unknown result,
   * or else the first failure. An unknown result takes precedence, because a target that could not
   * be checked might be healthy.
   */
  static TaskResult selectErrorToReport(List<TaskResult> errors) {
    return errors.stream()
        .filter(TaskResult.Unknown.class::isInstance)
        .findFirst()
        .orElse(errors.getFirst());
  }

  private static boolean hasCause(Throwable thrown, Class<? extends Throwable> type) {
    for (Throwable t = thrown; t != null; t = t.getCause()) {
      if (type.isInstance(t)) {
        return true;
      }
    }
    return false;
  }

  private static boolean messageContains(IOException e, String text) {
    String message = e.getMessage();
    return message != null && message.contains(text);
  }

  static String describeError(IOException e) {
    String message = e.getMessage();
    return message == null ? e.getClass().getSimpleName() : message;
  }

  /**
   * Converts a timeout to milliseconds for a socket. Returns at least 1, because sockets treat 0 as
   * no timeout.
   */
  static int toTimeoutMillis(Duration timeout) {
    return Math.toIntExact(Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE));
  }

  static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // Ignore a failed close, because the socket's own timeout still ends the blocked call.
    }
  }

  /**
   * Runs the monitor's health check and returns the result. A check that is built into the service
   * type is delegated to {@code ownCheck}.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for the check
   */
  public static TaskResult run(Monitor monitor, OwnCheck ownCheck, Task task)
      throws InterruptedException {
    return switch (monitor.check()) {
      case Check.Http check -> new HttpCheck(check, monitor.timeout(), task).run();
      case Check.Tcp check -> checkTcp(check, monitor.timeout(), task);
      case Check.AnyOf check -> runChecksUntilOnePasses(check, monitor, ownCheck, task);
      case Check.Udp check -> checkUdp(check, monitor.timeout(), task);
      case Check.Dns check -> new DnsCheck(check, task).run(monitor.timeout());
      case Check.Haproxy check -> HaproxyCheck.of(check).run(monitor.timeout(), task);
      case Check.Command check -> checkCommand(check, task);
      case Check.PidFile check -> ProcessCheck.checkPidFile(check);
      case Check.Processes check -> ProcessCheck.checkProcessCount(check);
      case Check.Own _ -> ownCheck.check(task);
    };
  }

  /**
   * Runs the checks in order until one passes. Returns a failure only if all checks have failed. If
   * none passes and one has an unknown result, returns that result, because its target might be
   * healthy.
   */
  private static TaskResult runChecksUntilOnePasses(
      Check.AnyOf anyOf, Monitor monitor, OwnCheck ownCheck, Task task)
      throws InterruptedException {
    Duration attemptTimeout = monitor.timeout().dividedBy(anyOf.checks().size());
    TaskResult result = TaskResult.Failed.of("no target");
    for (Check check : anyOf.checks()) {
      TaskResult checkResult =
          run(
              Monitor.immediate(check, monitor.interval(), attemptTimeout, monitor.onFail()),
              ownCheck,
              task);
      if (checkResult instanceof TaskResult.Ok) {
        return checkResult;
      }
      result = result instanceof TaskResult.Unknown ? result : checkResult;
    }
    return result;
  }

  /**
   * The health check that is built into a service type, such as checking that a systemd unit is
   * active.
   */
  public interface OwnCheck {
    /**
     * Runs the service type's built-in health check.
     *
     * @throws InterruptedException if the thread is interrupted while it waits for the check
     */
    TaskResult check(Task task) throws InterruptedException;
  }
}

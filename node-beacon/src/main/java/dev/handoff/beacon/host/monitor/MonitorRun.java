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
 * Runs checks that do not depend on the service's kind. Errors of the service are failures. Local
 * errors (missing command, unresolved name, no file descriptors) count as unknown.
 */
public final class MonitorRun {

  /** The rest of a longer datagram or greeting is dropped. */
  static final int MAX_REPLY_BYTES = 4096;

  private MonitorRun() {}

  /** A TCP connection must be accepted, and bring the greeting if one is expected. */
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
   * Returns the result of an outside check. A TCP check then ends before the server sees it,
   * because MariaDB and OpenSSH lock out a host that keeps connecting without logging in.
   *
   * <p>A monitor must not do that. It would start no socket's service, and would never fill the
   * backlog of a frozen server.
   *
   * @throws InterruptedException if the thread is interrupted while it waits for the check
   */
  public static TaskResult runOutsideCheck(Monitor monitor, Task task) throws InterruptedException {
    return monitor.check() instanceof Check.Tcp check && check.expect() == null
        ? checkTcpHalfOpen(check, monitor.timeout(), task)
        : run(monitor, _ -> new TaskResult.Unknown("is not an outside check"), task);
  }

  /**
   * The server's kernel must answer a SYN. Our kernel holds back the last ACK of the handshake for
   * 200 ms, and the close sends a reset in its place. If this thread is paused for longer, the
   * server sees one connection, and the result is the same.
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
            // During such a pause the server accepts the connection, and resets it. It did answer:
            // a closed port is reported as "refused".
            if (!messageContains(e, "Connection reset") && !messageContains(e, "Broken pipe")) {
              throw e;
            }
          }
          return TaskResult.OK;
        });
  }

  /** A datagram must get the expected reply. */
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

  /** Sends one datagram, and returns the first that comes back from the same address and port. */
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
      throw new IOException("nothing listens", e); // It has no message of its own.
    } catch (UncheckedIOException e) {
      throw e.getCause(); // So connect reports that there is no route.
    }
  }

  /** A command must exit with 0. */
  static TaskResult checkCommand(Check.Command check, Task task) throws InterruptedException {
    return switch (CommandRun.run(check.command(), task)) {
      case Result.Exited r ->
          r.code() == 0
              ? new TaskResult.Ok(r.warning())
              : TaskResult.Failed.needingRestart(r.describe());
      case Result.NotRun r -> new TaskResult.Unknown("cannot be run: " + r.reason());
    };
  }

  /** Classifies a connection error. */
  static TaskResult classifyError(IOException e, Duration timeout) {
    if (e instanceof SocketTimeoutException) {
      return TaskResult.timedOut(timeout);
    }
    if (e instanceof ConnectException) {
      return TaskResult.Failed.needingRestart(describeError(e));
    }
    boolean localError =
        hasCause(e, CertificateException.class)
            || messageContains(e, "Too many open files")
            || messageContains(e, "Operation not permitted");
    return localError
        ? new TaskResult.Unknown(describeError(e))
        : TaskResult.Failed.needingRestart(describeError(e));
  }

  /** Returns the first error, unless a later one is local: that target might have answered. */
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

  /** Returns at least 1, because 0 means no timeout. */
  static int toTimeoutMillis(Duration timeout) {
    return Math.toIntExact(Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE));
  }

  static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // The socket's own timeout will end the wait.
    }
  }

  /**
   * Runs a check of any kind. The driver runs the service's own check.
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

  /** Fails only if all targets have failed. One that could not be asked might have answered. */
  private static TaskResult runChecksUntilOnePasses(
      Check.AnyOf anyOf, Monitor monitor, OwnCheck ownCheck, Task task)
      throws InterruptedException {
    Duration attemptTimeout = monitor.timeout().dividedBy(anyOf.checks().size());
    TaskResult result = TaskResult.Failed.needingRestart("no target");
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

  /** The service kind's own check. */
  public interface OwnCheck {
    /**
     * Runs the service's own check.
     *
     * @throws InterruptedException if the thread is interrupted while it waits for the check
     */
    TaskResult check(Task task) throws InterruptedException;
  }
}

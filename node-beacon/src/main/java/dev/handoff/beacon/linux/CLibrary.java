package dev.handoff.beacon.linux;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.net.Inet6Address;
import java.net.InetAddress;

/**
 * Provides system calls for which Java has no API. They are looked up in the C library on first
 * use.
 */
final class CLibrary {

  static final byte AF_INET = 2;
  static final byte AF_INET6 = 10;
  static final int SOCK_RAW = 3;
  static final byte IPPROTO_TCP = 6;

  private static final int SOL_SOCKET = 1;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int MSG_NOSIGNAL = 0x4000;

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
  private static final MemoryLayout POINTER = ValueLayout.ADDRESS;

  private static final MethodHandle SOCKET =
      lookUpNativeFunction("socket", FunctionDescriptor.of(INT, INT, INT, INT));

  private static final MethodHandle SENDTO =
      lookUpNativeFunction(
          "sendto", FunctionDescriptor.of(LONG, INT, POINTER, LONG, INT, POINTER, INT));

  private CLibrary() {}

  /**
   * Holds the handle for recv(2). It is loaded lazily, because few beacons read from a native
   * socket.
   */
  private static final class LazyRecv {
    static final MethodHandle RECV =
        lookUpNativeFunction("recv", FunctionDescriptor.of(LONG, INT, POINTER, LONG, INT));
  }

  /**
   * Holds the handle for bind(2). It is loaded lazily, because a beacon needs it only to subscribe
   * to kernel events or to send raw TCP segments.
   */
  private static final class LazyBind {
    static final MethodHandle BIND =
        lookUpNativeFunction("bind", FunctionDescriptor.of(INT, INT, POINTER, INT));
  }

  /**
   * Holds the handles for waiting until a process exits. They are loaded lazily, because only a
   * beacon that runs a systemd unit needs them.
   */
  private static final class LazyProcessWait {
    /**
     * The system call number of pidfd_open(2), which is the same on all architectures. It is called
     * by number because glibc has no wrapper before version 2.36.
     */
    static final long PIDFD_OPEN = 434;

    static final MethodHandle SYSCALL =
        lookUpNativeFunction("syscall", FunctionDescriptor.of(LONG, LONG, LONG, LONG));
    static final MethodHandle POLL =
        lookUpNativeFunction("poll", FunctionDescriptor.of(INT, POINTER, LONG, INT));
  }

  /**
   * Holds the handle for close(2). It is loaded lazily, because many native sockets are never
   * closed.
   */
  private static final class LazyClose {
    static final MethodHandle CLOSE = lookUpNativeFunction("close", FunctionDescriptor.ofVoid(INT));
  }

  /**
   * Holds the handle for setsockopt(2). It is loaded lazily, because only the previous owner of an
   * address needs it, to capture TCP resets.
   */
  private static final class LazySetsockopt {
    static final MethodHandle SETSOCKOPT =
        lookUpNativeFunction("setsockopt", FunctionDescriptor.of(INT, INT, INT, INT, POINTER, INT));
  }

  static byte addressFamily(InetAddress address) {
    return address instanceof Inet6Address ? AF_INET6 : AF_INET;
  }

  /** Calls setsockopt(2) with the level {@code SOL_SOCKET}. */
  static void setSocketOption(int socket, int name, MemorySegment value) throws IOException {
    int result;
    try {
      result =
          (int)
              LazySetsockopt.SETSOCKOPT.invokeExact(
                  socket, SOL_SOCKET, name, value, (int) value.byteSize());
    } catch (Throwable e) {
      throw rethrowUncheckedOrWrap(e);
    }
    if (result != 0) {
      throw new IOException("the kernel has refused the socket option " + name);
    }
  }

  /** Calls pidfd_open(2). Returns the file descriptor, or a negative value on failure. */
  static int pidfdOpen(long pid) throws IOException {
    try {
      return (int) (long) LazyProcessWait.SYSCALL.invokeExact(LazyProcessWait.PIDFD_OPEN, pid, 0L);
    } catch (Throwable e) {
      throw rethrowUncheckedOrWrap(e);
    }
  }

  /**
   * Calls poll(2) for one file descriptor. Returns 1 if the descriptor is ready, 0 on timeout, or a
   * negative value on failure.
   */
  static int poll(MemorySegment request, int timeoutMillis) throws IOException {
    try {
      return (int) LazyProcessWait.POLL.invokeExact(request, 1L, timeoutMillis);
    } catch (Throwable e) {
      throw rethrowUncheckedOrWrap(e);
    }
  }

  /** Calls mlockall(2). Returns zero on success, or a negative value on failure. */
  static int lockMemory(int flags) throws IOException {
    try {
      return (int)
          lookUpNativeFunction("mlockall", FunctionDescriptor.of(INT, INT)).invokeExact(flags);
    } catch (Throwable e) {
      throw rethrowUncheckedOrWrap(e);
    }
  }

  /** Calls close(2). */
  static void close(int descriptor) throws IOException {
    try {
      LazyClose.CLOSE.invokeExact(descriptor);
    } catch (Throwable e) {
      throw rethrowUncheckedOrWrap(e);
    }
  }

  /**
   * Calls socket(2).
   *
   * @throws IOException if it fails
   */
  static int socket(int domain, int type, int protocol) throws IOException {
    int socket;
    try {
      socket = (int) SOCKET.invokeExact(domain, type | SOCK_CLOEXEC, protocol);
    } catch (Throwable e) {
      throw rethrowUncheckedOrWrap(e);
    }
    if (socket < 0) {
      throw new IOException("no socket of family " + domain + " could be opened");
    }
    return socket;
  }

  /**
   * Calls sendto(2) without blocking. Returns the number of bytes sent, or a negative value on
   * failure.
   */
  static long sendTo(int socket, MemorySegment bytes, MemorySegment address, int length)
      throws IOException {
    int flags = MSG_NOSIGNAL | MSG_DONTWAIT;
    try {
      return (long) SENDTO.invokeExact(socket, bytes, bytes.byteSize(), flags, address, length);
    } catch (Throwable e) {
      throw rethrowUncheckedOrWrap(e);
    }
  }

  /**
   * Calls recv(2) without blocking. Returns the number of bytes read, or a negative value if no
   * data is available or the call fails.
   */
  static long receive(int socket, MemorySegment buffer) throws IOException {
    try {
      return (long) LazyRecv.RECV.invokeExact(socket, buffer, buffer.byteSize(), MSG_DONTWAIT);
    } catch (Throwable e) {
      throw rethrowUncheckedOrWrap(e);
    }
  }

  /**
   * Calls bind(2). Binding a netlink socket subscribes it to the multicast groups in the address.
   */
  static void bind(int socket, MemorySegment address) throws IOException {
    int result;
    try {
      result = (int) LazyBind.BIND.invokeExact(socket, address, (int) address.byteSize());
    } catch (Throwable e) {
      throw rethrowUncheckedOrWrap(e);
    }
    if (result != 0) {
      throw new IOException("the kernel does not let this process bind a socket");
    }
  }

  /**
   * Calls recv(2), and blocks until data arrives. Returns the number of bytes read, or a negative
   * value on failure.
   */
  static long receiveBlocking(int socket, MemorySegment buffer) throws IOException {
    try {
      return (long) LazyRecv.RECV.invokeExact(socket, buffer, buffer.byteSize(), 0);
    } catch (Throwable e) {
      throw rethrowUncheckedOrWrap(e);
    }
  }

  private static IOException rethrowUncheckedOrWrap(Throwable e) {
    if (e instanceof RuntimeException unchecked) {
      throw unchecked;
    }
    if (e instanceof Error error) {
      throw error;
    }
    return new IOException("the C library cannot be called: " + e, e);
  }

  // Suppress the "restricted" warning, which is about the risk of a wrong function descriptor. Our
  // descriptors match the C library's declarations.
  @SuppressWarnings("restricted")
  private static MethodHandle lookUpNativeFunction(String name, FunctionDescriptor signature) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature);
  }
}

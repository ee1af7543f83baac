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

/** System calls that Java does not have, looked up in the C library at the first call. */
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
      handle("socket", FunctionDescriptor.of(INT, INT, INT, INT));

  private static final MethodHandle SENDTO =
      handle("sendto", FunctionDescriptor.of(LONG, INT, POINTER, LONG, INT, POINTER, INT));

  private CLibrary() {}

  /** Loaded lazily: few beacons receive anything. */
  private static final class Receiving {
    static final MethodHandle RECV =
        handle("recv", FunctionDescriptor.of(LONG, INT, POINTER, LONG, INT));
  }

  /** Loaded lazily: even fewer listen to the kernel. */
  private static final class Listening {
    static final MethodHandle BIND = handle("bind", FunctionDescriptor.of(INT, INT, POINTER, INT));
  }

  /** Loaded lazily: only a beacon that runs a unit waits for a process. */
  private static final class Waiting {
    /** The same number on all architectures. glibc has no function for it before 2.36. */
    static final long PIDFD_OPEN = 434;

    static final MethodHandle SYSCALL =
        handle("syscall", FunctionDescriptor.of(LONG, LONG, LONG, LONG));
    static final MethodHandle POLL = handle("poll", FunctionDescriptor.of(INT, POINTER, LONG, INT));
  }

  /** Loaded lazily: many sockets stay open. */
  private static final class Closing {
    static final MethodHandle CLOSE = handle("close", FunctionDescriptor.ofVoid(INT));
  }

  /** Loaded lazily: only a former owner captures packets. */
  private static final class Options {
    static final MethodHandle SETSOCKOPT =
        handle("setsockopt", FunctionDescriptor.of(INT, INT, INT, INT, POINTER, INT));
  }

  static byte family(InetAddress address) {
    return address instanceof Inet6Address ? AF_INET6 : AF_INET;
  }

  /** Calls setsockopt(2) at the level of the socket. */
  static void setOption(int socket, int name, MemorySegment value) throws IOException {
    int result;
    try {
      result =
          (int)
              Options.SETSOCKOPT.invokeExact(
                  socket, SOL_SOCKET, name, value, (int) value.byteSize());
    } catch (Throwable e) {
      throw uncallable(e);
    }
    if (result != 0) {
      throw new IOException("the kernel has refused the socket option " + name);
    }
  }

  /** Calls pidfd_open(2). Returns the file descriptor; negative on failure. */
  static int openProcess(long pid) throws IOException {
    try {
      return (int) (long) Waiting.SYSCALL.invokeExact(Waiting.PIDFD_OPEN, pid, 0L);
    } catch (Throwable e) {
      throw uncallable(e);
    }
  }

  /** Calls poll(2) for one file descriptor. Returns 1 if it is ready; negative on failure. */
  static int poll(MemorySegment request, int millis) throws IOException {
    try {
      return (int) Waiting.POLL.invokeExact(request, 1L, millis);
    } catch (Throwable e) {
      throw uncallable(e);
    }
  }

  /** Calls mlockall(2). Returns zero; negative on failure. */
  static int lockMemory(int flags) throws IOException {
    try {
      return (int) handle("mlockall", FunctionDescriptor.of(INT, INT)).invokeExact(flags);
    } catch (Throwable e) {
      throw uncallable(e);
    }
  }

  /** Calls close(2). */
  static void close(int file) throws IOException {
    try {
      Closing.CLOSE.invokeExact(file);
    } catch (Throwable e) {
      throw uncallable(e);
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
      throw uncallable(e);
    }
    if (socket < 0) {
      throw new IOException("no socket of family " + domain + " could be opened");
    }
    return socket;
  }

  /** Calls sendto(2) without blocking. Returns the bytes sent; negative on failure. */
  static long sendTo(int socket, MemorySegment bytes, MemorySegment address, int length)
      throws IOException {
    int flags = MSG_NOSIGNAL | MSG_DONTWAIT;
    try {
      return (long) SENDTO.invokeExact(socket, bytes, bytes.byteSize(), flags, address, length);
    } catch (Throwable e) {
      throw uncallable(e);
    }
  }

  /** Calls recv(2) without blocking. Returns the bytes read; negative if none. */
  static long receive(int socket, MemorySegment into) throws IOException {
    try {
      return (long) Receiving.RECV.invokeExact(socket, into, into.byteSize(), MSG_DONTWAIT);
    } catch (Throwable e) {
      throw uncallable(e);
    }
  }

  /** Calls bind(2). For a netlink address, that joins its multicast groups. */
  static void bind(int socket, MemorySegment address) throws IOException {
    int result;
    try {
      result = (int) Listening.BIND.invokeExact(socket, address, (int) address.byteSize());
    } catch (Throwable e) {
      throw uncallable(e);
    }
    if (result != 0) {
      throw new IOException("the kernel does not let this process bind a socket");
    }
  }

  /** Like {@link #receive}, but blocks. */
  static long await(int socket, MemorySegment into) throws IOException {
    try {
      return (long) Receiving.RECV.invokeExact(socket, into, into.byteSize(), 0);
    } catch (Throwable e) {
      throw uncallable(e);
    }
  }

  private static IOException uncallable(Throwable e) {
    if (e instanceof RuntimeException unchecked) {
      throw unchecked;
    }
    if (e instanceof Error error) {
      throw error;
    }
    return new IOException("the C library cannot be called: " + e, e);
  }

  // "Restricted" warns of wrong descriptors; these are as the C library declares them.
  @SuppressWarnings("restricted")
  private static MethodHandle handle(String name, FunctionDescriptor form) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), form);
  }
}

package dev.handoff.beacon.host.exec;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Manages a service's log file. The service writes to the file directly, so logging continues if
 * the beacon exits. When the file exceeds the size limit, the beacon copies it to {@code .1} and
 * truncates it. Services write in append mode, so they continue at the new end.
 */
public final class ServiceLog {

  public static final long MAX_BYTES = 1 << 20;

  private static final int TAIL_BYTES = 2048;

  private ServiceLog() {}

  /**
   * Returns a redirect that appends a process's output to the log, or that discards the output if
   * the log cannot be written.
   */
  public static ProcessBuilder.Redirect redirectTo(Path log) {
    try {
      rotateIfTooLarge(log);
      Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
      return ProcessBuilder.Redirect.appendTo(log.toFile());
    } catch (IOException _) {
      return ProcessBuilder.Redirect.DISCARD;
    }
  }

  /**
   * Copies the log to {@code .1} and empties it, if it exceeds the size limit. The log is emptied
   * even if the disk has no room for the copy.
   *
   * @throws IOException if the log cannot be copied or emptied
   */
  public static synchronized void rotateIfTooLarge(Path log) throws IOException {
    if (Files.exists(log) && Files.size(log) > MAX_BYTES) {
      Path rotatedLog = log.resolveSibling(log.getFileName() + ".1");
      try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
        try {
          Files.copy(log, rotatedLog, StandardCopyOption.REPLACE_EXISTING);
        } finally {
          file.setLength(0);
        }
      }
    }
  }

  /**
   * Returns the last lines that follow the given byte offset, joined into one line, or an empty
   * string if there are none or the log is unreadable.
   */
  public static String lastLines(Path log, long offset) {
    return Tail.lastLines(readTailAfter(log, offset));
  }

  /**
   * Returns the whole lines in the last 2 KiB of the log that follow the given byte offset, or an
   * empty string if the log is unreadable.
   */
  public static String readTailAfter(Path log, long offset) {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      long length = file.length();
      // Ignore an offset beyond the end of the file, because the log has then been rotated since
      // the offset was taken.
      long from = offset > length ? 0 : offset;
      byte[] tail = new byte[Math.clamp(length - from, 0, TAIL_BYTES)];
      file.seek(length - tail.length);
      file.readFully(tail);
      return Tail.decode(tail, length - from > tail.length);
    } catch (IOException e) {
      return "";
    }
  }
}

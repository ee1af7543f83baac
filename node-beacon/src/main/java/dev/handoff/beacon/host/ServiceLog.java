package dev.handoff.beacon.host;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * What a service writes. It writes to the file itself, so that it survives the beacon; the beacon
 * keeps the file small by moving its content to a second one (ending in {@code .1}) when it has
 * grown past the limit, and emptying it. Services append, so they go on at the new end.
 */
final class ServiceLog {

  static final long MOST_BYTES = 1 << 20;

  private static final int TAIL_BYTES = 2048;

  private ServiceLog() {}

  /** Where a process is to write. Output is discarded if the log cannot be written. */
  static ProcessBuilder.Redirect open(Path log) {
    try {
      trim(log);
      Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
      return ProcessBuilder.Redirect.appendTo(log.toFile());
    } catch (IOException _) {
      return ProcessBuilder.Redirect.DISCARD;
    }
  }

  /** Keeps the log within its limit. */
  private static void trim(Path log) throws IOException {
    if (Files.exists(log) && Files.size(log) > MOST_BYTES) {
      Path former = log.resolveSibling(log.getFileName() + ".1");
      Files.copy(log, former, StandardCopyOption.REPLACE_EXISTING);
      try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
        file.setLength(0);
      }
    }
  }

  /** The last lines, for people; empty if there are none or they cannot be read. */
  static String lastLines(Path log) {
    return Tail.lastLines(since(log, 0));
  }

  /** The end of what was written after this offset; empty if it cannot be read. */
  static String since(Path log, long offset) {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      long length = file.length();
      byte[] end = new byte[Math.clamp(length - offset, 0, TAIL_BYTES)];
      file.seek(length - end.length);
      file.readFully(end);
      return new String(end, StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return "";
    }
  }
}

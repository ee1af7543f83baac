package dev.handoff.packages.format;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses text like {@code gzip -9n}, for packages. */
public final class Gzip {

  /** Offset of the compression level in the header (RFC 1952). Java leaves it unset. */
  private static final int EXTRA_FLAGS = 8;

  private static final byte SLOWEST = 2;

  private Gzip() {}

  /**
   * Writes the file and creates its folder.
   *
   * @throws IOException if the folder or the file cannot be written
   */
  public static void write(String text, Path file) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new BestCompressionStream(packed)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
    byte[] bytes = packed.toByteArray();
    bytes[EXTRA_FLAGS] = SLOWEST;
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  private static final class BestCompressionStream extends GZIPOutputStream {
    BestCompressionStream(OutputStream out) throws IOException {
      super(out);
      def.setLevel(Deflater.BEST_COMPRESSION);
    }
  }
}

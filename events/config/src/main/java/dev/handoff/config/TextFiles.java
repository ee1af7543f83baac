package dev.handoff.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UnsupportedEncodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.apache.commons.io.input.XmlStreamReader;
import org.apache.commons.io.input.XmlStreamReaderException;

/**
 * Turns every file that a user writes into text. The file is in UTF-8, unless a byte order mark or
 * an XML declaration names another encoding. A byte that cannot be decoded becomes U+FFFD, which
 * does no harm in a comment, and which the readers report anywhere else.
 */
public final class TextFiles {

  /** The size limit of a file whose format has no lower one. */
  public static final int MAX_BYTES = 8 << 20;

  /** A file exceeds the limit of its format. */
  public static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1;

    TooLargeException(int maxBytes) {
      super("the file is larger than " + formatSize(maxBytes));
    }
  }

  private TextFiles() {}

  /**
   * Returns the text of a file of at most {@link #MAX_BYTES}.
   *
   * @throws IOException if the file cannot be read, or is too large
   */
  public static String read(Path file) throws IOException {
    return read(file, MAX_BYTES);
  }

  /**
   * Returns the text of a file, without its byte order mark.
   *
   * @throws IOException if the file cannot be read, or is too large
   */
  public static String read(Path file, int maxBytes) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return read(in, maxBytes);
    }
  }

  /**
   * Returns the text of a stream, which is read no further than the limit.
   *
   * @throws TooLargeException if the stream is too long
   * @throws IOException if it cannot be read
   */
  public static String read(InputStream in, int maxBytes) throws IOException {
    byte[] bytes = in.readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes) {
      throw new TooLargeException(maxBytes);
    }
    try (Reader text =
        XmlStreamReader.builder()
            .setByteArray(bytes)
            .setCharset(StandardCharsets.UTF_8)
            .setLenient(false)
            .get()) {
      return text.readAllAsString();
    }
  }

  /** Returns why a file could not be read, for a message that begins with its name. */
  public static String describeFailure(IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "there is no such file";
      case AccessDeniedException _ -> "permission to read it is denied";
      case XmlStreamReaderException e ->
          "it is not in %s, as its XML declaration says: save it as UTF-8, and remove that line"
              .formatted(e.getXmlEncoding());
      case UnsupportedEncodingException _ ->
          "its XML declaration names the unknown encoding " + failure.getMessage();
      case TooLargeException _ -> String.valueOf(failure.getMessage());
      default -> "cannot be read: " + failure.getMessage();
    };
  }

  static String formatSize(int bytes) {
    return bytes >= 1 << 20 ? (bytes >> 20) + " MB" : (bytes >> 10) + " KB";
  }
}

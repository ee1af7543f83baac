package dev.handoff.commands.enroll;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * A version of the GNU C library.
 *
 * @param minor the second number, such as 36 for glibc 2.36
 */
record Glibc(int minor) {

  /**
   * The oldest glibc version that Handoff supports. A Java runtime that requires no newer version
   * runs on every supported node.
   */
  static final Glibc OLDEST = new Glibc(17);

  /**
   * The number of bytes to read from the start of a package to get its metadata. Both .deb and .rpm
   * files start with their metadata, and the beacon's metadata is far smaller than this limit.
   */
  private static final int METADATA_BYTES = 1 << 20;

  /**
   * The size in bytes of the header before each entry of a .deb, which is an ar archive. The header
   * starts with the entry's name.
   */
  private static final int AR_HEADER_BYTES = 60;

  /** Returns the version in the output of {@code getconf GNU_LIBC_VERSION}, if it has one. */
  static Optional<Glibc> parse(String output) {
    return findVersionAfter("glibc ", output);
  }

  /**
   * Returns the glibc version that a .deb or .rpm of our build declares as a dependency. The result
   * is empty for a package without a Java runtime, and for a .deb that was repacked with another
   * compression. In that case, only the node's package manager enforces the dependency.
   *
   * @throws IOException if the package cannot be read
   */
  static Optional<Glibc> requiredBy(Path file) throws IOException {
    byte[] metadata;
    try (InputStream in = Files.newInputStream(file)) {
      metadata = in.readNBytes(METADATA_BYTES);
    }
    String text = new String(metadata, ISO_8859_1);
    if (file.toString().endsWith(".rpm")) {
      // Search the raw bytes, because the header of an .rpm is not compressed.
      return findVersionAfter("libc.so.6(GLIBC_", text);
    }
    int member = text.indexOf("control.tar.gz");
    if (member < 0) {
      return Optional.empty();
    }
    int start = member + AR_HEADER_BYTES;
    try (InputStream control =
        new GZIPInputStream(new ByteArrayInputStream(metadata, start, metadata.length - start))) {
      return findVersionAfter("libc6 (>= ", new String(control.readAllBytes(), ISO_8859_1));
    } catch (IOException e) {
      throw new IOException(file + " is damaged. Build or download it again.", e);
    }
  }

  private static Optional<Glibc> findVersionAfter(String prefix, String text) {
    return Pattern.compile(Pattern.quote(prefix) + "2\\.(\\d{1,4})")
        .matcher(text)
        .results()
        .findFirst()
        .map(match -> new Glibc(Integer.parseInt(match.group(1))));
  }

  boolean isNewerThan(Glibc other) {
    return minor > other.minor;
  }

  @Override
  public String toString() {
    return "glibc 2." + minor;
  }
}

package dev.handoff.packages.format;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Writes .tar.gz files in the GNU format, because dpkg does not read the POSIX extensions. */
public final class Tarball {

  private static final int BUFFER_BYTES = 1 << 16;

  private Tarball() {}

  /**
   * Writes the file and returns it. All entries belong to root and have the given time.
   *
   * @throws IOException if a file of the contents cannot be read, or the archive cannot be written
   */
  public static Path write(PackageContents contents, Instant time, Path file) throws IOException {
    return write("", contents, time, file);
  }

  static Path write(String prefix, PackageContents contents, Instant time, Path file)
      throws IOException {
    try (OutputStream gzip = new GZIPOutputStream(Files.newOutputStream(file), BUFFER_BYTES);
        TarArchiveOutputStream tar =
            new TarArchiveOutputStream(new BufferedOutputStream(gzip, BUFFER_BYTES), "UTF-8")) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
      for (var each : contents.entries()) {
        TarArchiveEntry header = header(prefix + each.getKey(), each.getValue());
        header.setMode(each.getValue().mode());
        header.setNames("root", "root");
        header.setModTime(FileTime.from(time));
        tar.putArchiveEntry(header);
        if (each.getValue() instanceof PackageContents.RegularFile regular) {
          Files.copy(regular.source(), tar);
        }
        tar.closeArchiveEntry();
      }
    }
    return file;
  }

  private static TarArchiveEntry header(String name, PackageContents.Entry entry)
      throws IOException {
    return switch (entry) {
      case PackageContents.Folder _ -> new TarArchiveEntry(name + "/");
      case PackageContents.RegularFile file -> {
        TarArchiveEntry header = new TarArchiveEntry(name);
        header.setSize(Files.size(file.source()));
        yield header;
      }
      case PackageContents.Link link -> {
        TarArchiveEntry header = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
        header.setLinkName(link.target());
        yield header;
      }
    };
  }
}

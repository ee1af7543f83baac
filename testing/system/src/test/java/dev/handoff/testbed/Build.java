package dev.handoff.testbed;

import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a user downloads: the command's tarball, with the Lambda zip and the beacon's package in it.
 *
 * @param checkout a working tree that was built with {@code -Prelease} or {@code -Pfull}
 */
public record Build(Path checkout) {

  /** The build of this working tree. */
  public static final Build OWN = new Build(Path.of("../..").toAbsolutePath().normalize());

  /** Unpacks the tarball into a new folder. */
  public void unpack(Path folder) throws IOException {
    Path tarball = only(checkout.resolve("infra/release/target/release"), "handoff-*-linux-*.gz");
    Files.createDirectory(folder);
    Program.of("tar", "--extract", "--strip-components=1", "--file", tarball.toString())
        .output(folder);
  }

  static Path only(Path folder, String glob) throws IOException {
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, glob)) {
        for (Path file : found) {
          return file;
        }
      }
    }
    throw new IOException(
        "there is no %s in %s; build it with ./mvnw package -Prelease".formatted(glob, folder));
  }
}

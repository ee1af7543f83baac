package dev.handoff.beacon.host.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Modes and links. Owners need root, and are in {@link ProgramsOfRootTest}. */
class WriteAccessTest {

  @TempDir Path temporary;

  private Path bin;
  private Path tool;

  @BeforeEach
  void installsAProgram() throws IOException {
    bin = folder("bin", 0755);
    tool = mode(Files.createFile(bin.resolve("tool")), 0755);
  }

  @Test
  void acceptsAFileThatOnlyItsOwnerCanReplace() throws IOException {
    assertEquals(Optional.empty(), ofOthers(tool));
  }

  @ParameterizedTest
  @ValueSource(ints = {0775, 0757, 01777})
  void findsAWritableFile(int mode) throws IOException {
    mode(tool, mode);

    assertEquals(writable(tool), ofOthers(tool));
  }

  @Test
  void findsAWritableFolderAboveTheParent() throws IOException {
    Path open = folder("open", 0777);
    Path inner = Files.move(bin, open.resolve("bin"));

    assertEquals(writable(open), ofOthers(inner.resolve("tool")));
  }

  @Test
  void acceptsAWritableFolderWithTheStickyBit() throws IOException {
    mode(bin, 01777);

    assertEquals(Optional.empty(), ofOthers(tool));
  }

  @Test
  void followsALinkIntoAWritableFolder() throws IOException {
    Path link = Files.createSymbolicLink(temporary.resolve("link"), Path.of("bin/../bin/tool"));
    mode(bin, 0777);

    assertEquals(writable(bin), ofOthers(link));
  }

  /** Neither the first path nor the real path shows the folder. */
  @Test
  void findsAWritableFolderInTheMiddleOfAChainOfLinks() throws IOException {
    Path open = folder("open", 0777);
    Path middle = Files.createSymbolicLink(open.resolve("middle"), tool);
    Path first = Files.createSymbolicLink(bin.resolve("first"), middle);

    assertEquals(writable(open), ofOthers(first));
  }

  @Test
  void takesTheParentOfALinkFromItsTarget() throws IOException {
    Path link = Files.createSymbolicLink(temporary.resolve("link"), folder("bin/inner", 0755));
    mode(tool, 0777);

    assertEquals(writable(tool), ofOthers(link.resolve("../tool")));
  }

  @Test
  void givesUpOnALoopOfLinks() throws IOException {
    Path loop = Files.createSymbolicLink(bin.resolve("loop"), Path.of("loop"));

    assertThrows(FileSystemLoopException.class, () -> ofOthers(loop));
  }

  private Optional<String> ofOthers(Path path) throws IOException {
    return WriteAccess.findUntrustedAccess(path, (int) Files.getAttribute(temporary, "unix:uid"));
  }

  private static Optional<String> writable(Path path) throws IOException {
    Path real = path.toRealPath();
    return Optional.of("other users can write " + real + " (chmod go-w " + real + ")");
  }

  private Path folder(String name, int mode) throws IOException {
    return mode(Files.createDirectory(temporary.resolve(name)), mode);
  }

  private static Path mode(Path path, int mode) throws IOException {
    return Files.setAttribute(path, "unix:mode", mode);
  }
}

package dev.handoff.release;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.packages.Programs;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Installs with Debian's apt. The release's repository is its only source. */
class AptInstallTest extends InstalledCommandCase {

  @Override
  void install() throws Exception {
    Programs.run("cp", "-r", "target/release/apt", tree.file("/srv/apt").toString()).orFail();
    Files.writeString(
        tree.file("/etc/apt/sources.list"), "deb [trusted=yes] file:/srv/apt stable main\n");
    // The date of a release may be later than the clock of the test machine.
    String update =
        tree.run("apt-get", "update", "-o", "Acquire::Check-Date=false").orFail().said();
    assertFalse(update.contains("W: "), update);
    tree.run("apt-get", "install", "--yes", "handoff").orFail();
  }

  @Override
  String verify() throws Exception {
    return tree.run("dpkg", "--verify", "handoff").orFail().said();
  }

  @Override
  void remove() throws Exception {
    tree.run("apt-get", "remove", "--yes", "handoff").orFail();
  }

  @Test
  void repositoryHasTheBeaconToo() throws Exception {
    tree.run("apt-get", "download", "handoff-beacon").orFail();
  }
}

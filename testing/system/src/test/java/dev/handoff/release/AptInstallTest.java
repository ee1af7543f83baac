package dev.handoff.release;

import java.nio.file.Files;

/** Installs with Debian's apt. It has no sources, so the package must need nothing more. */
class AptInstallTest extends InstalledCommandCase {

  @Override
  void install() throws Exception {
    Files.copy(released("handoff_*.deb"), tree.file("/srv/handoff.deb"));
    Files.writeString(tree.file("/etc/apt/sources.list"), "");
    tree.run("apt-get", "install", "--yes", "/srv/handoff.deb").orFail();
  }

  @Override
  String verify() throws Exception {
    return tree.run("dpkg", "--verify", "handoff").orFail().output();
  }

  @Override
  void remove() throws Exception {
    tree.run("apt-get", "remove", "--yes", "handoff").orFail();
  }
}

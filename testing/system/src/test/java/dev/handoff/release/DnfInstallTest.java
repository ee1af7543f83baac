package dev.handoff.release;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.packager.rpm.build.RpmBuilder;
import org.junit.jupiter.api.Test;

/**
 * Installs with the real dnf and rpm. The files of the tree are Debian's, because the build has no
 * mirror of an RPM distribution. A fake package tells rpm what those files provide.
 */
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP, Tool.DNF})
class DnfInstallTest extends InstalledCommandCase {

  @Override
  void install() throws Exception {
    Path base = tree.file("/root/base.rpm");
    try (RpmBuilder rpm = new RpmBuilder("base", "1", "1", "noarch", base)) {
      rpm.getInformation().setSourcePackage("base-1-1.src.rpm");
      for (String name : List.of("libc.so.6(GLIBC_2.17)(64bit)", "/bin/sh", "coreutils", "sed")) {
        rpm.addProvides(name, "");
      }
      rpm.build();
    }
    dnf("install", base.toString(), released("handoff-[0-9]*.rpm").toString()).orFail();
  }

  @Override
  String verify() throws Exception {
    return Program.of("rpm", "--root", tree.root().toString(), "--verify", "handoff")
        .run()
        .orFail()
        .output();
  }

  @Override
  void remove() throws Exception {
    dnf("remove", "handoff").orFail();
  }

  @Test
  void theBeaconNamesItsDependencies() throws Exception {
    String output = dnf("install", released("handoff-beacon-*.x86_64.rpm").toString()).output();

    assertTrue(output.contains("nothing provides systemd needed by handoff-beacon"), output);
  }

  /** Mounts /proc in the tree, for the scripts of the package. */
  private Result dnf(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c"));
    command.add(
        "mount -t proc proc \"$0/proc\" && LC_ALL=C.UTF-8 exec dnf --installroot \"$0\" \"$@\"");
    command.add(tree.root().toString());
    command.addAll(List.of("--disablerepo=*", "--releasever=1", "--nogpgcheck", "--assumeyes"));
    command.add("--setopt=diskspacecheck=false");
    command.addAll(List.of(arguments));
    return Program.of(command).run();
  }
}

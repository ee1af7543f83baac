package dev.handoff.beacon.host.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A machine whose shared disk is /dev/xvdf, and belongs on /srv. */
class FstabTest {

  @TempDir Path root;

  @BeforeEach
  void attachesTheDisks() throws IOException {
    Files.createDirectories(root.resolve("etc"));
    Files.createFile(Files.createDirectories(root.resolve("dev")).resolve("xvda"));
    Path shared = Files.createFile(root.resolve("dev/xvdf"));
    for (String name : List.of("by-uuid/1234", "by-label/data")) {
      Path link = root.resolve("dev/disk").resolve(name);
      Files.createDirectories(link.getParent());
      Files.createSymbolicLink(link, shared);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /dev/xvdf /srv ext4 noauto 0 0            | ''
          /dev/xvdf /srv ext4 noatime,noauto        | ''
          '#/dev/xvdf /srv ext4 defaults 0 2'       | ''
          /dev/xvda / ext4 defaults 0 1             | ''
          /dev/xvdf /srv ext4 defaults,nofail 0 0   | give the line for /srv the option noauto, and 0 as its last field
          /dev/xvdf /srv/ ext4                      | give the line for /srv/ the option noauto, and 0 as its last field
          /dev/xvdf /srv ext4 noauto 0 2            | give the line for /srv the option noauto, and 0 as its last field
          UUID="1234" /mnt ext4 defaults 0 0        | remove the line for /mnt
          LABEL=data /mnt ext4 noauto 0 0           | remove the line for /mnt
          """)
  void aMountUnitMayHaveALineThatNoBootUses(String line, String remedy) throws IOException {
    assertEquals(remedy, remedyFor(line, new Fstab.Mount("/dev/xvdf", "/srv", true)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /dev/xvdf   | /dev/xvdf /srv ext4 noauto 0 0 | remove the line for /srv
          -L data     | /dev/xvdf /mnt ext4            | remove the line for /mnt
          --uuid 1234 | /dev/xvdf /mnt ext4            | remove the line for /mnt
          /dev/gone   | /dev/absent /mnt ext4          | ''
          tmpfs       | tmpfs /tmp tmpfs               | ''
          """)
  void anAgentsDiskMayHaveNoLine(String device, String line, String remedy) throws IOException {
    assertEquals(remedy, remedyFor(line, new Fstab.Mount(device, "/srv", false)));
  }

  @Test
  void aMachineNeedsNoFstab() {
    assertEquals(
        Optional.empty(), new Fstab(root).findWarning(new Fstab.Mount("/dev/xvdf", "/srv", true)));
  }

  private String remedyFor(String line, Fstab.Mount mount) throws IOException {
    Files.writeString(root.resolve("etc/fstab"), "\n" + line + "\n");
    return new Fstab(root).findWarning(mount).map(text -> text.split(": ", 2)[1]).orElse("");
  }
}

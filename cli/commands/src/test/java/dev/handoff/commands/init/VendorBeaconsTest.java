package dev.handoff.commands.init;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.ui.Artifacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VendorBeaconsTest {

  private static final String NAME =
      "handoff-beacon-" + Artifacts.version().replace('-', '~').toLowerCase(Locale.ROOT);
  private static final String PORTABLE = NAME + ".noarch.rpm";
  private static final String FOR_ARM = NAME + ".aarch64.rpm";

  @TempDir private Path home = Path.of("");
  @TempDir private Path vendor = Path.of("");

  @Test
  void aRuntimeThatNeedsANewerGlibcComesWithThePortablePackage() throws IOException {
    buildWithGlibc("2.38").copyPackages(List.of(new VendorBeacons.PackageKind("rpm", "aarch64")));

    assertTrue(Files.exists(vendor.resolve(FOR_ARM)) && Files.exists(vendor.resolve(PORTABLE)));
  }

  @Test
  void anUpgradeAddsARuntimeThatTheEarlierBuildLacked() throws IOException {
    Files.createFile(vendor.resolve(PORTABLE));
    VendorBeacons beacons = buildWithGlibc("2.17");

    beacons.copyPackages(beacons.listExistingKinds());

    assertTrue(Files.exists(vendor.resolve(FOR_ARM)));
  }

  private VendorBeacons buildWithGlibc(String version) throws IOException {
    Path artifacts = Files.createDirectory(home.resolve("artifacts"));
    Files.createFile(artifacts.resolve(PORTABLE));
    Files.writeString(artifacts.resolve(FOR_ARM), "libc.so.6(GLIBC_" + version + ")(64bit)");
    return new VendorBeacons(home, vendor);
  }
}

package dev.handoff.testbed;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A minimal Debian in a folder, built by debootstrap. Programs run by chroot, with /proc in a
 * private mount namespace, so that nothing stays mounted.
 */
public final class DebianTree implements Machine {

  private static final Pattern MIRROR =
      Pattern.compile("(?m)^(?:URIs:|deb)\\s+(https?://\\S+/debian)/?\\s");

  private static final String INSTALL =
      """
      printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d
      chmod +x /usr/sbin/policy-rc.d
      echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/no-sync
      apt-get update -qq
      DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $0
      rm /usr/sbin/policy-rc.d
      """;

  private final Path root;

  private DebianTree(Path root) {
    this.root = root;
  }

  /** Creates a clean tree, or skips the test with a reason if that is impossible. */
  public static DebianTree clean(String name) throws IOException, InterruptedException {
    return copy(pristine(suite()), name);
  }

  /**
   * One with these packages, as their scripts leave them. It is built once for each list, and the
   * archives stay in apt's cache, so that they can be installed again without a network.
   */
  public static DebianTree with(String suite, String packages, String name)
      throws IOException, InterruptedException {
    return copy(installed(suite, packages), name);
  }

  private static Path installed(String suite, String packages)
      throws IOException, InterruptedException {
    // Most lists begin with systemd, which is then installed only once.
    Path parent =
        packages.startsWith(BootedDebian.SYSTEMD + " ")
            ? installed(suite, BootedDebian.SYSTEMD)
            : pristine(suite);
    String base = "debian-%s-%08x".formatted(suite, packages.hashCode());
    once(
        base,
        () -> {
          Result installed = copy(parent, base).run("sh", "-ec", INSTALL, packages);
          assertTrue(installed.code() == 0, () -> "apt failed: " + end(installed.output()));
        });
    return Built.folder().resolve(base);
  }

  private static Path pristine(String suite) throws IOException, InterruptedException {
    assertTrue(
        Program.of("unshare", "--mount", "true").run().code() == 0,
        "this root may not mount anything");
    String name = "debian-" + suite;
    Path pristine = Built.folder().resolve(name);
    once(
        name,
        () -> {
          Program.of("rm", "-rf", pristine.toString()).run().orFail();
          Result made =
              Program.of("debootstrap", "--variant=minbase", suite, pristine.toString(), mirror())
                  .run();
          assertTrue(made.code() == 0, () -> "debootstrap failed: " + end(made.output()));
        });
    return pristine;
  }

  private static DebianTree copy(Path pristine, String name)
      throws IOException, InterruptedException {
    Path root = Built.folder().resolve(name);
    Program.of("rm", "-rf", root.toString()).run().orFail();
    Program.of("cp", "-a", pristine.toString(), root.toString()).run().orFail();
    return new DebianTree(root);
  }

  private interface Build {
    void run() throws IOException, InterruptedException;
  }

  /** Builds once across all test JVMs. */
  private static void once(String name, Build build) throws IOException, InterruptedException {
    Path ready = Built.folder().resolve(name + ".ready");
    Path alone = Built.folder().resolve(name + ".lock");
    try (FileChannel file = FileChannel.open(alone, CREATE, WRITE);
        FileLock _ = file.lock()) {
      if (!Files.exists(ready)) {
        build.run();
        Files.createFile(ready);
      }
    }
  }

  @Override
  public Path file(String path) {
    return root.resolve(path.substring(1));
  }

  public Path root() {
    return root;
  }

  @Override
  public Result run(String... command) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c"));
    all.add("mount -t proc proc \"$0/proc\" && exec chroot \"$0\" \"$@\"");
    all.add(root.toString());
    all.addAll(List.of("/usr/bin/env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin"));
    all.addAll(List.of(command));
    return Program.of(all).run();
  }

  /** Copies a package file into the tree. */
  public String copyPackage(Path built) throws IOException {
    Path name = Objects.requireNonNull(built.getFileName());
    Files.copy(built, file("/root/" + name), StandardCopyOption.REPLACE_EXISTING);
    return "/root/" + name;
  }

  /** Installs the fake systemctl from the test resources, so that systemd appears to run. */
  public void installFakeSystemctl() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(DebianTree.class.getResourceAsStream("systemctl"))) {
      Files.copy(in, file("/usr/bin/systemctl"));
    }
    Files.setPosixFilePermissions(
        file("/usr/bin/systemctl"), PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.createDirectories(file("/run/systemd/system"));
  }

  /** Returns the property {@code handoff.suite}, else the release of this machine. */
  public static String suite() throws IOException {
    return System.getProperty("handoff.suite", ownSuite());
  }

  private static String ownSuite() throws IOException {
    Path release = Path.of("/etc/os-release");
    if (!Files.exists(release)) {
      return "stable";
    }
    List<String> lines = Files.readAllLines(release);
    return lines.contains("ID=debian")
        ? lines.stream()
            .filter(line -> line.startsWith("VERSION_CODENAME="))
            .map(line -> line.substring(line.indexOf('=') + 1).toLowerCase(Locale.ROOT))
            .findFirst()
            .orElse("stable")
        : "stable";
  }

  /** The mirror that this machine uses itself, so that a build needs no other. */
  public static String mirror() throws IOException {
    for (String file : List.of("/etc/apt/sources.list.d/debian.sources", "/etc/apt/sources.list")) {
      if (Files.exists(Path.of(file))) {
        Matcher found = MIRROR.matcher(Files.readString(Path.of(file)));
        if (found.find()) {
          return found.group(1);
        }
      }
    }
    return "http://deb.debian.org/debian";
  }

  private static String end(String text) {
    return text.substring(Math.max(0, text.length() - 500));
  }
}

package dev.handoff.ci;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.handoff.testbed.DebianTree;
import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.http.LoopbackServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@code .mvn/find-jdk}, {@code mvnw} and the launcher as an ordinary user on a Debian 12
 * without Java. The mirror is on loopback, and its archives have the real layout with scripts in
 * place of programs. {@code .ci/bare-machine} downloads a whole JDK and the real Maven.
 */
@Requires({Tool.ROOT, Tool.DEBOOTSTRAP})
@SuppressWarnings("NullAway.Init") // set before each test
final class ToolDownloadsTest {

  private static final String CACHE = "/srv/my home/.cache/handoff";
  private static final String PINNED = CACHE + "/temurin-25.0.9_1-x64_linux";
  private static final String LINUX_ARCHIVE = "OpenJDK25U-jdk_x64_linux_hotspot_25.0.9_1.tar.gz";
  private static final String FIND = ".mvn/find-jdk";

  /** Gives the user links to all programs, so that a test can remove or replace one. */
  private static final String PREPARE =
      """
      rm -rf /opt/* /home/*
      cd /srv
      mkdir -p 'my home' bin mirror jdk/bin bundle/Contents maven/bin
      ln -s /usr/bin/* bin
      echo '#!/bin/sh' | tee jdk/bin/java >jdk/bin/javac
      echo 'JAVA_VERSION="25.0.9"' >jdk/release
      head -c 100k /dev/urandom >jdk/modules
      printf '#!/bin/sh\\necho Maven runs\\n' >maven/bin/mvn
      chmod +x jdk/bin/* maven/bin/*
      cp -r jdk bundle/Contents/Home
      for cpu in x64 aarch64; do
        tar -czf mirror/OpenJDK25U-jdk_${cpu}_linux_hotspot_25.0.9_1.tar.gz jdk
        tar -czf mirror/OpenJDK25U-jdk_${cpu}_mac_hotspot_25.0.9_1.tar.gz bundle
      done
      (cd mirror && sha256sum OpenJDK*) >.mvn/temurin.sha256
      tar -czf mirror/maven-bin.tar.gz maven
      zip -qr mirror/maven-bin.zip maven
      sed -i "s|/apache-maven-[^/]*zip|/maven-bin.zip|
        s/nSha256Sum=.*/nSha256Sum=$(sha256sum mirror/maven*.zip | cut -c 1-64)/
        s/GzSha256Sum=.*/GzSha256Sum=$(sha256sum mirror/maven*.gz | cut -c 1-64)/" .mvn/wrapper/*
      chown nobody 'my home'
      """;

  private static DebianTree tree;

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile Runnable beforeAnswer = () -> {};
  private LoopbackServer mirror;

  @BeforeAll
  static void createMachine() throws Exception {
    tree = DebianTree.with("bookworm", "curl wget zip unzip", "downloads-tree");
  }

  @BeforeEach
  void startMirror() throws Exception {
    tree.run("sh", "-c", "rm -rf /srv && mkdir /srv").orFail();
    Program.of(
            "cp", "-r", "../../.mvn", "../../mvnw", "../../handoff", tree.file("/srv").toString())
        .run()
        .orFail();
    tree.run("sh", "-ec", PREPARE).orFail();
    mirror = LoopbackServer.start(this::serve);
  }

  @AfterEach
  void stopMirror() {
    mirror.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"curl", "wget"})
  void downloadsOnceAndShowsProgress(String missing) throws Exception {
    String first = run("rm bin/" + missing, FIND + " >/dev/null").orFail().output();

    assertTrue(first.contains("downloading the Temurin JDK 25.0.9") && first.contains("%"), first);
    assertEquals(new Result(0, PINNED + "\n"), run("", FIND));
    assertEquals(List.of(LINUX_ARCHIVE), requests);
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, aarch64, aarch64_linux",
    "Darwin, x86_64, x64_mac/Contents/Home",
    "Darwin, arm64, aarch64_mac/Contents/Home"
  })
  void downloadsTheArchiveForThisSystem(String system, String cpu, String ending) throws Exception {
    replace("uname", "[ $1 = -s ] && echo %s || echo %s".formatted(system, cpu));

    assertEquals(
        new Result(0, PINNED.replace("x64_linux", ending) + "\n"), run("", FIND + " 2>/dev/null"));
  }

  @Test
  void withoutAMirrorAsksForAdoptiumsRelease() throws Exception {
    replace("curl", "exit 6");

    assertRefused(
        run("", "HANDOFF_JDK_MIRROR= " + FIND),
        "https://github.com/adoptium/temurin25-binaries/releases/download/jdk-25.0.9%2B1/"
            + LINUX_ARCHIVE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/opt/jdk-25",
        "/opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home",
        "/home/linuxbrew/.linuxbrew/opt/openjdk@25/libexec"
      })
  void prefersAnInstalledJdk(String home) throws Exception {
    assertEquals(
        new Result(0, home + "\n"), run("mkdir -p %1$s; cp -r jdk/* %1$s".formatted(home), FIND));
  }

  @Test
  void thePinnedJdkCanBeChosenOverAnInstalledOne() throws Exception {
    assertEquals(
        new Result(0, PINNED + "\n"),
        run("cp -r jdk /opt", "HANDOFF_JDK=pinned " + FIND + " 2>/dev/null"));
  }

  @Test
  void theDownloadCanBeForbidden() throws Exception {
    assertRefused(run("", "HANDOFF_JDK=installed " + FIND), "no JDK 25 was found");
    assertEquals(List.of(), requests);
  }

  @Test
  void aMisspeltSettingDownloadsNothing() throws Exception {
    assertEquals(2, run("", "HANDOFF_JDK=instaled " + FIND).code());
    assertEquals(List.of(), requests);
  }

  @ParameterizedTest
  @CsvSource({"12, set HANDOFF_JAVA_HOME", "13, apt install openjdk-25-jdk-headless"})
  void advisesAPackageOnlyWhereItExists(String debian, String advice) throws Exception {
    Files.writeString(tree.file("/srv/os-release"), "ID=debian\nVERSION_ID=" + debian + "\n");

    assertRefused(
        run("rm bin/curl bin/wget; mount --bind os-release /etc/os-release", FIND), advice);
  }

  @ParameterizedTest
  @CsvSource({
    "uname, echo FreeBSD, for FreeBSD",
    "ldd, echo musl libc >&2; exit 1, Linux with musl"
  })
  void anUnsupportedSystemIsNamed(String program, String script, String message) throws Exception {
    replace(program, script);

    assertRefused(run("", FIND), message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"curl", "wget"})
  void anUnreachableMirrorIsNamed(String missing) throws Exception {
    assertRefused(
        run("rm bin/" + missing, "HANDOFF_JDK_MIRROR=http://127.0.0.1:1 " + FIND),
        "cannot download http://127.0.0.1:1/");
  }

  @Test
  void anArchiveWithAnotherChecksumIsNotUnpacked() throws Exception {
    replace("tar", "touch \"$HOME/unpacked\"");

    assertRefused(run("echo >>mirror/" + LINUX_ARCHIVE, FIND), "its SHA-256 is");
    assertFalse(Files.exists(tree.file("/srv/my home/unpacked")));
  }

  /** The archive has 100 KB, so the disk fills up during the download or during the unpacking. */
  @ParameterizedTest
  @CsvSource({
    "size=50k, curl, Free some space",
    "size=50k, wget, Free some space",
    "size=150k, wget, No space left|Wrote only",
    "ro, wget, Read-only file system",
    "noexec, wget, does not run here"
  })
  void anUnusableDiskIsReported(String option, String missing, String message) throws Exception {
    Result result =
        run(
            "rm bin/%s; mount -t tmpfs -o %s none 'my home'".formatted(missing, option),
            FIND + " || { find \"$HOME\" -type f; exit 3; }");

    assertRefused(result, "set XDG_CACHE_HOME");
    assertTrue(Pattern.compile(message).matcher(result.output()).find(), result.output());
    assertTrue(result.output().endsWith("its folder.\n"), "files are left: " + result.output());
  }

  @Test
  void anInterruptionLeavesNothingBehind() throws Exception {
    replace("tar", "/bin/tar \"$@\" --exclude=modules; kill -s TERM 0");

    assertEquals(130, run("", "setsid --wait " + FIND).code());
    assertEquals(List.of(), listCache());
  }

  @Test
  void halfAJdkIsNotUsedAfterAKill() throws Exception {
    replace("tar", "/bin/tar \"$@\" --exclude=modules; kill -s KILL 0");
    run("", "setsid --wait " + FIND);

    run("ln -sf /bin/tar bin", FIND).orFail();

    assertTrue(Files.exists(tree.file(PINNED + "/modules")));
  }

  @Test
  void aDamagedCopyIsReplaced() throws Exception {
    run("", FIND).orFail();
    Files.delete(tree.file(PINNED + "/release"));

    run("", FIND).orFail();

    assertTrue(Files.exists(tree.file(PINNED + "/release")));
  }

  @Test
  void twoDownloadsAtOnceLeaveOneJdk() throws Exception {
    beforeAnswer = () -> await().until(() -> requests.size() == 2);

    Result both = run("", "exec 2>/dev/null; %1$s & %1$s && wait $!".formatted(FIND));

    assertEquals(new Result(0, (PINNED + "\n").repeat(2)), both);
    assertEquals(List.of(tree.file(PINNED)), listCache());
    tree.run("diff", "-r", "/srv/jdk", PINNED).orFail();
  }

  @ParameterizedTest
  @CsvSource({"true, maven-bin.zip", "rm bin/unzip, maven-bin.tar.gz"})
  void mavenIsDownloadedWithAndWithoutUnzip(String setUp, String archive) throws Exception {
    assertEquals(new Result(0, "Maven runs\n"), run(setUp, "JAVA_HOME=/srv/jdk ./mvnw"));
    assertEquals(List.of(archive), requests);
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "rm bin/unzip"})
  void aMavenWithAnotherChecksumIsRefused(String setUp) throws Exception {
    Result result = run(setUp + "; echo | tee -a mirror/maven*", "./mvnw");

    assertEquals(1, result.code());
    assertTrue(result.output().contains("Failed to validate Maven"), result.output());
  }

  @ParameterizedTest
  @CsvSource({
    "true, Permission denied",
    "mkdir target, Permission denied",
    "mkdir target; mount -t tmpfs -o ro none target, Read-only file system"
  })
  void theLauncherReportsThatItCannotWriteItsBuild(String setUp, String reason) throws Exception {
    Result result = run(setUp, "JAVA_HOME=/srv/jdk timeout 20 ./handoff --version");

    assertRefused(result, "cannot write to /srv/target");
    assertTrue(result.output().contains(reason), result.output());
  }

  private void serve(HttpExchange exchange) throws IOException {
    String name = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
    requests.add(name);
    beforeAnswer.run();
    try (exchange) {
      Path file = tree.file("/srv/mirror/" + name);
      exchange.sendResponseHeaders(200, Files.size(file));
      Files.copy(file, exchange.getResponseBody());
    }
  }

  /** Runs one script as root and then another as the user, both with the same mounts. */
  private Result run(String asRoot, String asUser) throws Exception {
    String script =
        """
        cd /srv
        %s
        export HOME='/srv/my home' PATH=/srv/bin HANDOFF_JDK_MIRROR=$0 MVNW_REPOURL=$0
        exec setpriv --reuid=nobody sh -c "$1"
        """
            .formatted(asRoot);
    return tree.run("sh", "-ec", script, mirror.endpoint().toString(), asUser);
  }

  private static void replace(String program, String script) throws IOException {
    Path file = tree.file("/srv/bin/" + program);
    Files.delete(file);
    assertTrue(Files.writeString(file, "#!/bin/sh\n" + script).toFile().setExecutable(true, false));
  }

  private static void assertRefused(Result result, String message) throws IOException {
    assertEquals(3, result.code(), result.output());
    assertTrue(result.output().contains(message), result.output());
    assertEquals(List.of(), listCache());
  }

  private static List<Path> listCache() throws IOException {
    Path cache = tree.file(CACHE);
    try (Stream<Path> files = Files.exists(cache) ? Files.list(cache) : Stream.empty()) {
      return files.toList();
    }
  }
}

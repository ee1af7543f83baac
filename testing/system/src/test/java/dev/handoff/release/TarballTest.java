package dev.handoff.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.packages.format.BuildSteps;
import dev.handoff.packages.format.Checksums;
import dev.handoff.testbed.Built;
import dev.handoff.testing.Program;
import dev.handoff.testing.Program.Result;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unpacks the tarballs with the system's tar and uses them. */
@Requires(Tool.LINUX)
class TarballTest {

  private static final Path RELEASE = Built.folder().resolve("release");

  @TempDir Path folder;

  @Test
  void runsThroughALinkAfterItWasMoved() throws Exception {
    String log =
        sh("""
        tar -xf "$RELEASE"/handoff-*-linux-*.tar.gz
        handoff-*/libexec/create-class-archive
        mv handoff-* 'my tools'
        ln -s 'my tools/bin/handoff' link
        export JAVA_HOME=/missing HANDOFF_JAVA_OPTIONS=-Xlog:class+load
        ./link validate 'my tools/infra/examples/quickstart/cluster.yaml'
        """)
            .orFail()
            .output();

    assertTrue(log.contains("dev.handoff.commands.Handoff source: shared objects file"), log);
  }

  @Test
  void tarballWithoutRuntimeNeedsAnInstalledJava() throws Exception {
    sh("tar -xf \"$RELEASE\"/handoff-*-no-runtime.tar.gz --strip-components=1").orFail();

    Result without = sh("HANDOFF_JAVA_HOME=/missing bin/handoff --version");
    Result with =
        sh(
            "HANDOFF_JAVA_HOME='%s' bin/handoff --version"
                .formatted(System.getProperty("java.home")));

    assertEquals(2, without.code());
    assertTrue(without.output().contains("Install Java 25"), without.output());
    assertTrue(with.orFail().output().matches("(?s).*handoff \\d.*"), with.output());
  }

  @Test
  @Requires(Tool.RUBY)
  void formulaIsRubyAndHasTheChecksumOfItsTarball() throws Exception {
    Matcher source =
        Pattern.compile("url \".*/(.*)\"\n.*\n  sha256 \"(.*)\"")
            .matcher(Files.readString(RELEASE.resolve("handoff.rb")));

    assertTrue(source.find());
    assertEquals(Checksums.sha256(RELEASE.resolve(source.group(1))), source.group(2));
    sh("ruby -c \"$RELEASE/handoff.rb\"").orFail();
  }

  @Test
  void terraformModulesContainTheFilesThatTheyReferTo() throws Exception {
    sh("tar -xf \"$RELEASE/handoff-terraform.tar.gz\"").orFail();
    Pattern reference = Pattern.compile("(?:source += \"(?=\\.)|\\$\\{path\\.module}/)([^\"$]+)");

    List<Path> targets = new ArrayList<>();
    for (Path file : BuildSteps.files(folder)) {
      if (file.toString().endsWith(".tf")) {
        reference
            .matcher(Files.readString(file))
            .results()
            .forEach(match -> targets.add(file.resolveSibling(match.group(1))));
      }
    }

    assertFalse(targets.isEmpty());
    assertEquals(List.of(), targets.stream().filter(Files::notExists).toList());
  }

  private Result sh(String script) throws Exception {
    return Program.of("env", "--chdir=" + folder, "RELEASE=" + RELEASE, "sh", "-ec", script).run();
  }
}

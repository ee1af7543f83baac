package dev.handoff.installation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lints every shell script of the repository. A script is known by its first line: a shebang, or
 * {@code # shellcheck shell=sh} in a file that is sourced or handed to a shell.
 */
@Requires({Tool.SHELLCHECK, Tool.GIT})
final class ShellScriptsTest {

  private static final Path ROOT = Policies.root();
  private static final Program.Result CLEAN = new Program.Result(0, "");
  private static final Pattern FIRST_LINE =
      Pattern.compile("(#!.*[/ ]|# shellcheck shell=)(ba|da)?sh( .*)?");
  private static final String TEMPLATE = ".sh.tftpl";

  /** The import's test cases imitate other people's scripts, with their faults. */
  private static final String IMPORTED = "cli/import/src/test/resources/";

  @Test
  void shellcheckFindsNothingInTheScripts() {
    List<String> scripts =
        files().filter(file -> !file.endsWith(TEMPLATE) && isScript(file)).toList();

    assertEquals(CLEAN, shellcheck(ROOT, scripts, "--external-sources", "--source-path=SCRIPTDIR"));
  }

  @Test
  void shellcheckFindsNothingInTheTemplatesOfScripts(@TempDir Path folder) throws IOException {
    List<String> templates = files().filter(file -> file.endsWith(TEMPLATE)).toList();
    for (String template : templates) {
      Path copy = folder.resolve(template);
      Files.createDirectories(copy.getParent());
      Files.writeString(copy, filled(Files.readString(ROOT.resolve(template))));
    }

    // Another template may assign a variable (SC2154), and a value may be a pattern (SC2195).
    assertEquals(CLEAN, shellcheck(folder, templates, "--shell=sh", "--exclude=SC2154,SC2195"));
  }

  @Test
  void findsScriptsWithoutASuffixOrAShebang() {
    List<String> scripts = files().filter(ShellScriptsTest::isScript).toList();

    for (String script : List.of("deb/postinst", "package/nat/flows", "package/nat/notes")) {
      assertTrue(scripts.contains("infra/release/src/main/beacon/" + script), script);
    }
  }

  @Test
  void everyFileThatIsNamedLikeAScriptBeginsLikeOne() {
    assertEquals(
        List.of(), files().filter(file -> file.endsWith(".sh") && !isScript(file)).toList());
  }

  /** Returns the repository's files, with those that are not yet committed. */
  private static Stream<String> files() {
    return Program.of(Tool.GIT, "ls-files", "--cached", "--others", "--exclude-standard")
        .output(ROOT)
        .lines()
        .filter(file -> !file.startsWith(IMPORTED) && Files.isRegularFile(ROOT.resolve(file)));
  }

  private static boolean isScript(String file) {
    try (BufferedReader reader = Files.newBufferedReader(ROOT.resolve(file), ISO_8859_1)) {
      return reader.lines().limit(1).anyMatch(FIRST_LINE.asMatchPredicate());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns a template of Terraform's with all its branches, and a word for each value. A value at
   * the start of a line stands for whole lines.
   */
  private static String filled(String template) {
    return template
        .replaceAll("%\\{[^}]*}", "")
        .replaceAll("(?m)^\\$\\{[^}]*}", "value\n")
        .replaceAll("(?<!\\$)\\$\\{[^}]*}", "value")
        .replace("$${", "${");
  }

  private static Program.Result shellcheck(Path folder, List<String> files, String... options) {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(files);
    return Program.of(Tool.SHELLCHECK, arguments.toArray(String[]::new)).run(folder);
  }
}

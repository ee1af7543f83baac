package dev.handoff.tools.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The commands in the sample mails are ready to paste. */
class MailCommandsTest {
  private static final Path MAILS =
      Repository.ROOT.resolve(
          "functions/controller/src/test/resources/dev/handoff/controller/mails");

  @Test
  void noMailHasAPlaceholder() throws IOException {
    assertEquals(List.of(), findInMails("\\b(GROUP|NODE|SERVICE|UNIT|FILE)\\b.*"));
  }

  @Test
  void everyCommandParses() throws IOException {
    List<String> commands = findInMails("handoff [^'()\n]+");

    assertFalse(commands.isEmpty());
    assertEquals(List.of(), ShellCommands.problems(String.join("\n", commands), true));
  }

  @Test
  void everySuggestedCommandNamesTheCluster() throws IOException {
    assertEquals(
        List.of(),
        findInMails("(?<!has run ')handoff (?!manual)[^'()\n]+").stream()
            .filter(command -> !command.endsWith(" --cluster cluster-1"))
            .toList());
  }

  private static List<String> findInMails(String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.list(MAILS)) {
      for (Path file : files.toList()) {
        pattern
            .matcher(Files.readString(file))
            .results()
            .map(MatchResult::group)
            .forEach(found::add);
      }
    }
    return found.stream().distinct().toList();
  }
}

package dev.handoff.controller.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.ClusterEvent;
import dev.handoff.events.Hold;
import dev.handoff.events.WarningKind;
import dev.handoff.events.text.Kebab;
import dev.handoff.testing.Golden;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page "I was paged" has an entry for every alert. */
class PagedEntryTest {

  /** An anchor, a heading, the kind with its severity, and all up to the next entry. */
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?s)<a id=\"([a-z-]+)\"></a>\n\n### ([^\n]+)\n\n`\\1` · \\w+\n(.*?)(?=\n<a id|\n## )");

  private static final Pattern LINK = Pattern.compile("\\[([^]]+)]\\(([^)#]*)#?([^)]*)\\)");

  /** These send no alert, or one that names the entry of its warning, its hold or its beginning. */
  private static final Set<String> WITHOUT_ENTRY =
      Set.of(
          "spec-applied",
          "operator-acted",
          "probe-changed",
          "retry-begun",
          "outage-ended",
          "unknown-time-ended",
          "primary-changed",
          "node-shut-down",
          "warning-raised",
          "warning-cleared",
          "held",
          "hold-ended",
          "node-returned",
          "fallback-ended");

  private static final String RUNBOOK_BEGINS =
      """
      package dev.handoff.controller.alert;

      /** The steps of each alert. PagedEntryTest generates this file; edit docs/guides/paged.md. */
      final class Runbook {

        /** For each entry a line with its name after {@code #}, and then its steps. */
        static final String STEPS =
            \"\"\"
      """;

  @Test
  void everyKindOfAlertHasOneEntry() throws IOException {
    Set<String> kinds = new TreeSet<>();
    Stream.of(ClusterEvent.class.getPermittedSubclasses()).map(Kebab::of).forEach(kinds::add);
    Stream.of(Hold.class.getPermittedSubclasses()).map(Kebab::of).forEach(kinds::add);
    Stream.of(WarningKind.values()).map(Kebab::of).forEach(kinds::add);
    kinds.removeAll(WITHOUT_ENTRY);

    assertEquals(
        List.copyOf(kinds),
        entries().map(entry -> entry.group(1)).sorted().toList(),
        "Give each kind of alert an entry in " + PagedEntry.PAGE);
  }

  @Test
  void groupDownComesFirstThenTheCriticalAlertsAndThenTheOthers() throws IOException {
    Comparator<MatchResult> order =
        Comparator.comparing((MatchResult entry) -> !entry.group(1).equals("group-down"))
            .thenComparing(entry -> !entry.group().contains("` · critical\n"))
            .thenComparing(entry -> entry.group(2), String.CASE_INSENSITIVE_ORDER);

    assertEquals(
        entries().sorted(order).map(entry -> entry.group(1)).toList(),
        entries().map(entry -> entry.group(1)).toList());
  }

  @Test
  void everyEntryHasStepsAndACommand() throws IOException {
    assertEquals(
        List.of(),
        entries()
            .filter(entry -> !entry.group(3).matches("(?s).*\n1\\. .*```sh\n.*"))
            .map(entry -> entry.group(1))
            .toList());
  }

  /**
   * The core reads no file, so the steps are compiled in. {@code -Dhandoff.golden=write} does that.
   */
  @Test
  void mailsCarryTheStepsOfThePage() throws IOException {
    List<String> source = new ArrayList<>(RUNBOOK_BEGINS.lines().toList());
    entries()
        .forEach(entry -> {
          source.add("      # " + entry.group(1));
          plainSteps(entry.group(3)).forEach(step -> source.add("      " + step));
        });
    source.addAll(List.of("      \"\"\";", "", "  private Runbook() {}", "}"));

    Golden.ofProperty("handoff.golden", PagedEntryTest.class)
        .check(Path.of("src/main/java/dev/handoff/controller/alert/Runbook.java"), source);
  }

  /** Otherwise a new wording of a message would silently take a step out of the email. */
  @Test
  void everyTextThatAStepDependsOnIsStillWritten() throws IOException {
    StringBuilder sources = new StringBuilder();
    for (String module : List.of("functions/controller", "events/model", "node-beacon")) {
      try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          sources.append(file.endsWith("Runbook.java") ? "" : Files.readString(file));
        }
      }
    }

    assertEquals(
        List.of(),
        Pattern.compile("If the email says '([^']+)'")
            .matcher(Runbook.STEPS)
            .results()
            .map(step -> step.group(1))
            .filter(text -> !isWritten(text, sources))
            .toList());
  }

  @Test
  void aLinkInAStepKeepsItsPageAndItsSection() {
    assertEquals(
        List.of("1. Then go on ('handoff manual from-keepalived', under '5. Switch over')."),
        plainSteps("1. Then [go on](from-keepalived.md#5-switch-over).").toList());
  }

  @Test
  void theEntryOfAWarningGivesTheSeverityOfItsDefinition() throws IOException {
    String page = Files.readString(Path.of("../..", PagedEntry.PAGE));

    assertEquals(
        List.of(),
        Stream.of(WarningKind.values())
            .map(kind ->
                "`%s` · %s".formatted(Kebab.of(kind), Kebab.of(kind.definition().severity())))
            .filter(line -> !page.contains(line))
            .toList());
  }

  /** The last word of a text may begin an argument of a format, as in "The manual %s". */
  private static boolean isWritten(String text, StringBuilder sources) {
    int lastWord = text.lastIndexOf(' ') + 1;
    return sources.indexOf(text) >= 0
        || (sources.indexOf('"' + text.substring(0, lastWord) + "%s") >= 0
            && sources.indexOf('"' + text.substring(lastWord) + ' ') >= 0);
  }

  /** Returns the warning, the steps and their commands, without Markdown. */
  private static Stream<String> plainSteps(String entry) {
    return entry
        .replace("> [!WARNING]\n> ", "Warning: ")
        .transform(text -> LINK.matcher(text).replaceAll(PagedEntryTest::plainLink))
        .replaceAll("\\*([^*\n]+)\\*", "'$1'")
        .lines()
        .filter(line -> line.matches("(Warning: |\\d\\. | {4}[^`]).*"))
        .map(line -> line.replace('`', '\''));
  }

  /** Returns a link's text, followed by the command that prints its page, and by its section. */
  private static String plainLink(MatchResult link) {
    Path paged = Path.of("../..", PagedEntry.PAGE);
    Path page = link.group(2).isEmpty() ? paged : paged.resolveSibling(link.group(2));
    String topic = page.toString().replaceFirst("(/README)?\\.md$", "").replaceFirst(".*/", "");
    String section =
        heading(page, link.group(3)).map(title -> ", under *" + title + "*").orElse("");
    return Matcher.quoteReplacement(
        "%s (`handoff manual %s`%s)".formatted(link.group(1), topic, section));
  }

  private static Optional<String> heading(Path page, String anchor) {
    try {
      return Files.readAllLines(page).stream()
          .filter(line -> line.startsWith("##"))
          .map(line -> line.replaceFirst("#+ ", ""))
          .filter(title ->
              anchor.equals(
                  title.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-')))
          .findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<MatchResult> entries() throws IOException {
    return ENTRY.matcher(Files.readString(Path.of("../..", PagedEntry.PAGE))).results();
  }
}

package dev.handoff.ui.help;

import dev.handoff.config.Suggestion;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Prints a page or a runbook entry from the manual that ships with Handoff, so that the manual is
 * available offline.
 */
@Command(
    name = "manual",
    description = {
      "Show the runbook entry for an alert, or a page of the manual.",
      "Each alert email names the topic to look up. If you give no topic, the command"
          + " lists the pages of the manual."
    },
    footer = {"handoff manual node-unreachable", "handoff manual haproxy | less"})
public final class ManualCommand extends BaseCommand {

  private static final Pattern RUNBOOK_ENTRY =
      Pattern.compile("(?s)<a id=\"([a-z-]+)\"></a>\n\n(.*?)(?=\n<a id|\n## )");

  /**
   * Matches a line that consists only of a link to an Ansible playbook or an example file. The
   * linked file's content is printed below such a line.
   */
  private static final Pattern EXAMPLE_FILE_LINK =
      Pattern.compile("\\[`[^`]+`]\\((\\.\\./\\.\\./infra/(?:examples|ansible)/[^)]+)\\)");

  @Parameters(
      arity = "0..1",
      paramLabel = "TOPIC",
      description = "The name of an alert, or of a page.")
  private @Nullable String topic;

  private final Path docs;

  /**
   * Creates the command, given the root directory of the installed package or of the source
   * checkout.
   */
  public ManualCommand(Path home) {
    this.docs = home.toAbsolutePath().resolve("docs");
  }

  @Override
  public Integer call() throws InvalidInputException, IOException {
    Map<String, Path> pages = listPagesByTopic();
    if (topic == null) {
      for (var page : pages.entrySet()) {
        out()
            .printf(
                "%-24s%s%n",
                page.getKey(), Files.readAllLines(page.getValue()).getFirst().substring(2));
      }
      out().println("\nThe pages are Markdown files in " + docs);
    } else {
      // Also accept a page's path as the topic, because the links in the printed pages are paths.
      String name = topicNameOf(topic);
      out()
          .print(
              pages.containsKey(name)
                  ? renderPage(pages.get(name))
                  : readRunbookEntry(name, pages));
    }
    out().flush();
    return ExitCode.DONE;
  }

  /**
   * Returns the manual's files by topic name. A README.md is listed under the name of its
   * directory.
   */
  private Map<String, Path> listPagesByTopic() throws InvalidInputException, IOException {
    if (!Files.isDirectory(docs)) {
      throw new InvalidInputException(docs + " is missing; check HANDOFF_HOME");
    }
    Map<String, Path> pages = new TreeMap<>();
    try (Stream<Path> files = Files.walk(docs)) {
      files
          .filter(file -> file.toString().endsWith(".md"))
          .forEach(file -> pages.put(topicNameOf(file.toString()), file));
    }
    return pages;
  }

  static String topicNameOf(String path) {
    return path.replaceFirst("(/README)?\\.md(#.*)?$", "").replaceFirst(".*/", "");
  }

  private static String renderPage(Path file) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String line : Files.readString(file).replaceAll("(?m)^<!--.*\n", "").lines().toList()) {
      text.append(line).append('\n');
      var link = EXAMPLE_FILE_LINK.matcher(line);
      if (link.matches()) {
        text.append('\n').append(Files.readString(file.resolveSibling(link.group(1))).indent(4));
      }
    }
    return text.toString();
  }

  private String readRunbookEntry(String name, Map<String, Path> pages)
      throws InvalidInputException, IOException {
    Map<String, String> entries = new TreeMap<>();
    RUNBOOK_ENTRY
        .matcher(Files.readString(docs.resolve("guides/paged.md")))
        .results()
        .forEach(found -> entries.put(found.group(1), found.group(2)));
    String text = entries.get(name);
    if (text == null) {
      List<String> all = Stream.concat(entries.keySet().stream(), pages.keySet().stream()).toList();
      throw new InvalidInputException(
          "the manual has no topic '%s'; %s"
              .formatted(
                  name,
                  Suggestion.findNearest(name, all)
                      .or(() -> all.stream().filter(known -> known.contains(name)).findFirst())
                      .map(near -> "did you mean " + near + "?")
                      .orElse("'handoff manual' lists its pages")));
    }
    return text;
  }
}

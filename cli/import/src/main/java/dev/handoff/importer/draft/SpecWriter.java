package dev.handoff.importer.draft;

import dev.handoff.config.OpenChoice;
import dev.handoff.config.SpecProblem;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.ui.operator.SpecAcceptance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the YAML of an imported spec. A {@code # fill in: …} comment marks each placeholder, and
 * each part that was left out or needs review.
 */
public final class SpecWriter {
  private static final int COMMENT_COLUMN = 44;

  private final String name;
  private final List<Remark> remarks;
  private final List<String> lines = new ArrayList<>();
  private final List<String> placeholders = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * The texts of the {@code # fill in} comments for parts that were left out or need review, by the
   * path of the YAML key under which they are written. The top level has the empty path.
   */
  private final Map<String, Set<String>> fillInCommentsByPath = new HashMap<>();

  /**
   * Creates a writer, and writes the spec's header comment.
   *
   * @param name the name by which messages refer to the spec
   * @param tool the name of the tool whose configuration is imported, such as Pacemaker
   * @param names the names in the spec, used to place each remark under its group or resource
   */
  public SpecWriter(String name, String tool, Remarks collected, ImportedNames names) {
    this.name = name;
    this.remarks = collected.toSortedList();
    for (Remark remark : remarks) {
      if (remark.needsOperatorAction()) {
        fillInCommentsByPath
            .computeIfAbsent(yamlPathOf(names.find(remark.subject())), _ -> new TreeSet<>())
            .add(Quoting.toSingleLine(remark.item() + ": " + remark.reason()));
      }
    }
    lines.add(
        "# Imported from "
            + tool
            + ". Handoff's defaults apply to anything that is not written here.");
    lines.add("# 'fill in' marks a placeholder, or something that was not carried over.");
    lines.add("# Afterwards: handoff validate FILE");
    lines.add(
        "# Alerts go to the installation's topic. To use another one, add: alerts: {topic: …}");
    lines.add("");
    writeFillInComments(0, "");
  }

  private static String yamlPathOf(ImportedNames.@Nullable SpecName resourceName) {
    if (resourceName == null) {
      return "";
    }
    return "/groups/"
        + resourceName.group()
        + (resourceName.indexInGroup() < 0 ? "" : "/resources/" + resourceName.name());
  }

  private void writeFillInComments(int depth, String path) {
    fillInCommentsByPath
        .getOrDefault(path, Set.of())
        .forEach(comment -> lines.add("  ".repeat(depth) + "# fill in: " + comment));
  }

  /** Writes fields at the top level of the spec. */
  public void writeTopLevelFields(List<Field> fields) {
    fields.forEach(field -> writeField(0, "", field));
  }

  /** Writes lines of YAML at the top level of the spec. */
  public void writeTopLevelYaml(String yaml) {
    lines.addAll(yaml.lines().toList());
  }

  /** Writes the peer link's settings, and adds a note about its UDP port and the failover time. */
  public void writePeerLink(LinkDraft link) {
    writeTopLevelYaml(link.toYaml());
    addNote("the peer link", link.describeFailover());
  }

  /** Writes a top-level section such as {@code nodes}, unless the section has no entries. */
  public void writeSection(String key, Map<String, List<Field>> byName) {
    if (!byName.isEmpty()) {
      lines.add("");
      writeField(0, "", Field.of(key, byName));
    }
  }

  /** Writes the constraints, each a line of YAML, unless there are none. */
  public void writeConstraints(List<String> items) {
    if (!items.isEmpty()) {
      lines.add("");
      lines.add("constraints:");
      items.forEach(item -> lines.add("  - " + item));
    }
  }

  private void writeField(int depth, String parentPath, Field field) {
    String line =
        ("  ".repeat(depth) + Quoting.toYamlScalar(field.key()) + ": " + field.yaml())
            .stripTrailing();
    String fillInHint = field.fillInHint();
    if (fillInHint != null) {
      line += " ".repeat(Math.max(2, COMMENT_COLUMN - line.length())) + "# fill in: " + fillInHint;
      placeholders.add("%s:%d: fill in: %s".formatted(name, lines.size() + 1, fillInHint));
    }
    lines.add(line);
    String path = parentPath + "/" + field.key();
    writeFillInComments(depth + 1, path);
    field.children().forEach(inner -> writeField(depth + 1, path, inner));
  }

  /**
   * Checks the spec as {@code validate} does, and returns its text with any validation errors and
   * all remarks. The remarks that need the operator's action come first, then the placeholders,
   * then all others.
   */
  public ImportResult.Imported buildResult() {
    Set<String> messages = new LinkedHashSet<>();
    List<String> warnings = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    switch (SpecReader.read(name, text())) {
      case SpecResult.Valid readable -> {
        switch (SpecAcceptance.check(name, readable)) {
          case SpecResult.Valid accepted -> warnings.addAll(accepted.warnings());
          case SpecResult.Invalid refused ->
              refused.problems().forEach(problem -> messages.add(markRefusal(problem)));
        }
        messages.addAll(markIncompleteStops(readable));
        addMonitorAndAllowListNotes(readable.spec());
      }
      case SpecResult.Invalid invalid ->
          invalid.problems().forEach(problem -> problems.add(problem.toString()));
    }
    boolean isComplete = fillInCommentsByPath.isEmpty() && messages.isEmpty();
    remarks.stream()
        .filter(Remark::needsOperatorAction)
        .map(Remark::describe)
        .forEach(messages::add);
    messages.addAll(placeholders);
    remarks.stream().map(Remark::describe).forEach(messages::add);
    messages.addAll(notes);
    return new ImportResult.Imported(text(), List.copyOf(messages), warnings, problems, isComplete);
  }

  private String text() {
    return String.join("\n", lines) + "\n";
  }

  /** Returns the message for what {@code apply} would refuse, and marks it at the spec's end. */
  private String markRefusal(SpecProblem refusal) {
    String reason = refusal.message() + (refusal.hint().isEmpty() ? "" : "; " + refusal.hint());
    lines.add("# fill in: line %d: %s".formatted(refusal.line(), reason));
    return "%s:%d: to review: %s".formatted(name, refusal.line(), reason);
  }

  /**
   * Returns a message for each service that would keep a stopped group serving, and marks it at the
   * end of the spec. Pacemaker may run a clone beside a stopped address, but {@code apply} refuses
   * that.
   */
  private List<String> markIncompleteStops(SpecResult.Valid valid) {
    List<String> messages = new ArrayList<>();
    for (OpenChoice choice : valid.openChoices()) {
      if (choice.findFirstOffer(OpenChoice.Answer.STOPS_SERVICE).isPresent()) {
        String advice =
            choice.offers().stream()
                .map(offer -> "'" + offer.line() + "'")
                .collect(Collectors.joining(" or ", choice.question().message() + " ", ""));
        lines.add("# fill in: " + advice);
        messages.add("%s:%d: to review: %s".formatted(name, choice.question().line(), advice));
      }
    }
    return messages;
  }

  private void addMonitorAndAllowListNotes(ClusterSpec spec) {
    for (GroupSpec group : spec.groups()) {
      for (Service service : group.services()) {
        KnownServer.suggestCheck(service).ifPresent(text -> addNote(service.name(), text));
      }
    }
    AllowEntries.describeEntries(spec).ifPresent(text -> addNote("allowed programs", text));
  }

  private void addNote(String topic, String text) {
    notes.add(new Remark(Remark.Kind.NOTE, name, 0, topic, text, "").describe());
  }
}

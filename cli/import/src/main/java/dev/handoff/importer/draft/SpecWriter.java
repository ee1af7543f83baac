package dev.handoff.importer.draft;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Writes a spec. Placeholders and losses are marked with {@code # fill in: …}. */
public final class SpecWriter {
  private static final int COMMENT_COLUMN = 44;

  private final String name;
  private final List<Remark> remarks;
  private final List<String> lines = new ArrayList<>();
  private final List<String> placeholders = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** Losses by the path of their parent key. The top level has the empty path. */
  private final Map<String, Set<String>> fillInCommentsByPath = new HashMap<>();

  /**
   * Starts a spec.
   *
   * @param name the spec's name in messages
   * @param tool the tool it is imported from
   * @param names locates the subject of each remark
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

  /** Writes keys of the top level. */
  public void writeTopLevelFields(List<Field> fields) {
    fields.forEach(field -> writeField(0, "", field));
  }

  /** Writes the peer link, and notes what it needs. */
  public void writePeerLink(LinkDraft link) {
    lines.addAll(link.toYaml().lines().toList());
    addNote("the peer link", link.describeFailover());
  }

  /** Writes a mapping, unless it is empty. */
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

  /** Returns the validated spec. Its remarks list losses, then placeholders, then the rest. */
  public ImportResult.Imported buildResult() {
    String spec = String.join("\n", lines) + "\n";
    List<String> problems =
        switch (SpecReader.read(name, spec)) {
          case SpecResult.Valid valid -> {
            addMonitorAndAllowListNotes(valid.spec());
            yield List.of();
          }
          case SpecResult.Invalid invalid ->
              invalid.problems().stream().map(Object::toString).toList();
        };
    Set<String> messages = new LinkedHashSet<>();
    remarks.stream()
        .filter(Remark::needsOperatorAction)
        .map(Remark::describe)
        .forEach(messages::add);
    messages.addAll(placeholders);
    remarks.stream().map(Remark::describe).forEach(messages::add);
    messages.addAll(notes);
    return new ImportResult.Imported(
        spec, List.copyOf(messages), problems, fillInCommentsByPath.isEmpty());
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

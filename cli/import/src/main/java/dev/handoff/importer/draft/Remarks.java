package dev.handoff.importer.draft;

import dev.handoff.importer.draft.Remark.Kind;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Collects an import's messages to the operator about the parts of the configuration that were
 * dropped, were changed or need review.
 */
public final class Remarks {
  private final List<Remark> remarks = new ArrayList<>();
  private final Map<String, Set<String>> unneededOperations = new TreeMap<>();
  private final Map<String, Map<Integer, String>> unneededLines = new TreeMap<>();
  private String file;
  private String subject = "";

  /** A part of the input whose file and line number are known. */
  public interface Located {
    /** Returns the name by which messages refer to the file. */
    String file();

    /** Returns the 1-based line number. */
    int line();
  }

  public Remarks(String file) {
    this.file = file;
  }

  /** Sets the file that subsequent remarks refer to, and returns this collector. */
  public Remarks setFile(String name) {
    file = name;
    return this;
  }

  /**
   * Sets the resource or group that subsequent remarks refer to, and returns this collector. An
   * empty ID selects the whole cluster.
   */
  public Remarks setSubject(String id) {
    subject = id;
    return this;
  }

  /**
   * Adds a remark about the given position, whose file also becomes the current file for subsequent
   * remarks.
   */
  public void add(Kind kind, Located position, String item, String reason) {
    setFile(position.file()).add(kind, position.line(), item, reason);
  }

  /**
   * Adds a {@link Remark} about a line of the current file, or about the whole file if the line is
   * 0.
   */
  public void add(Kind kind, int line, String item, String reason) {
    remarks.add(new Remark(kind, file, line, item, reason, subject));
  }

  public void reportLeftOut(int line, String item, String reason) {
    add(Kind.LEFT_OUT, line, item, reason);
  }

  public void reportLeftOut(ConfiguredConstraint constraint, String reason) {
    reportLeftOut(constraint.line(), constraint.describe(), reason);
  }

  public void reportForReview(int line, String item, String reason) {
    add(Kind.REVIEW, line, item, reason);
  }

  public void reportChanged(int line, String item, String reason) {
    add(Kind.CHANGED, line, item, reason);
  }

  public void reportNotNeeded(int line, String item, String reason) {
    add(Kind.NOT_NEEDED, line, item, reason);
  }

  public void reportNotNeeded(ConfiguredConstraint constraint, String reason) {
    reportNotNeeded(constraint.line(), constraint.describe(), reason);
  }

  public void addNote(int line, String item, String reason) {
    add(Kind.NOTE, line, item, reason);
  }

  /**
   * Adds a remark if a resource agent or CLI tool belongs to a cloud that Handoff does not support.
   *
   * @return whether a remark was added
   */
  public boolean reportIfUnsupportedCloud(int line, String item, String program) {
    String cloud = TargetCloud.findUnsupportedCloud(program);
    if (cloud != null) {
      add(
          Kind.UNSUPPORTED_CLOUD,
          line,
          item,
          "it needs " + cloud + "; Handoff supports AWS and Oracle Cloud");
    }
    return cloud != null;
  }

  /**
   * Records a Pacemaker operation that the spec does not need. All such operations are listed
   * together in one remark.
   */
  public void reportUnneededOperation(String resource, String operation) {
    unneededOperations.computeIfAbsent(resource, _ -> new TreeSet<>()).add(operation);
  }

  /**
   * Records a line of the current file that the spec does not need. All such lines of a file are
   * listed together in one remark.
   */
  public void reportUnneededLine(int line, String item) {
    unneededLines
        .computeIfAbsent(file, _ -> new TreeMap<>())
        .put(line, item + " (line " + line + ")");
  }

  /**
   * Returns all distinct remarks, sorted by kind with the most severe first, and then by file and
   * line.
   */
  public List<Remark> toSortedList() {
    List<Remark> sorted = new ArrayList<>(new LinkedHashSet<>(remarks));
    sorted.sort(
        Comparator.comparing(Remark::kind)
            .thenComparing(Remark::file)
            .thenComparingInt(Remark::line));
    if (!unneededOperations.isEmpty()) {
      StringJoiner item = new StringJoiner(", ", "operations of ", "");
      unneededOperations.forEach(
          (id, names) -> item.add(id + " (" + String.join(", ", names) + ")"));
      sorted.add(
          new Remark(
              Kind.NOT_NEEDED,
              file,
              0,
              item.toString(),
              "the controller moves and checks addresses; services are only started, stopped and"
                  + " monitored",
              ""));
    }
    unneededLines.forEach((name, byLine) ->
        sorted.add(
            new Remark(
                Kind.NOT_NEEDED,
                name,
                0,
                String.join(", ", byLine.values()),
                "Handoff uses no VRRP, and it logs and calls the cloud by itself",
                "")));
    return sorted;
  }

  /**
   * Returns the exception to throw if no resource could be imported. Its message lists why each
   * part was left out.
   */
  public MalformedConfigurationException nothingToImportError() {
    StringBuilder reason =
        new StringBuilder("none of its resources is supported: there is nothing to import");
    toSortedList().stream()
        .filter(Remark::needsOperatorAction)
        .forEach(remark ->
            reason.append("; ").append(remark.item()).append(": ").append(remark.reason()));
    return new MalformedConfigurationException(0, 0, Quoting.toSingleLine(reason.toString()));
  }
}

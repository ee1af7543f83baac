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

/** Collects remarks. */
public final class Remarks {
  private final List<Remark> remarks = new ArrayList<>();
  private final Map<String, Set<String>> unneededOperations = new TreeMap<>();
  private final Map<String, Map<Integer, String>> unneededLines = new TreeMap<>();
  private String file;
  private String subject = "";

  /** A line of a file. */
  public interface Located {
    /** Returns the file's name in messages. */
    String file();

    /** Returns the line, counted from one. */
    int line();
  }

  public Remarks(String file) {
    this.file = file;
  }

  /** Sets the file of the following remarks. */
  public Remarks setFile(String name) {
    file = name;
    return this;
  }

  /** Sets the resource or group of the following remarks; empty for the cluster. */
  public Remarks setSubject(String id) {
    subject = id;
    return this;
  }

  /** Reports a line of any file. */
  public void add(Kind kind, Located position, String item, String reason) {
    setFile(position.file()).add(kind, position.line(), item, reason);
  }

  /** Reports a line of the current file, or with line 0 the whole file. See {@link Remark}. */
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

  /** Reports a program if it belongs to an unsupported cloud, and returns whether it does. */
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

  /** Records an operation that is not needed. They all share one remark. */
  public void reportUnneededOperation(String resource, String operation) {
    unneededOperations.computeIfAbsent(resource, _ -> new TreeSet<>()).add(operation);
  }

  /** Records a line that is not needed. Each file gets one remark. */
  public void reportUnneededLine(int line, String item) {
    unneededLines
        .computeIfAbsent(file, _ -> new TreeMap<>())
        .put(line, item + " (line " + line + ")");
  }

  /** Returns all remarks, losses first, each kind in configuration order. */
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

  /** Returns the error, with all reasons, for when no resource can be imported. */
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

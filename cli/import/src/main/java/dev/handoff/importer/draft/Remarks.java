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
  private final List<Remark> all = new ArrayList<>();
  private final Map<String, Set<String>> operations = new TreeMap<>();
  private final Map<String, Map<Integer, String>> lines = new TreeMap<>();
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
  public Remarks in(String name) {
    file = name;
    return this;
  }

  /** Sets the resource or group of the following remarks; empty for the cluster. */
  public Remarks about(String id) {
    subject = id;
    return this;
  }

  /** Reports a line of any file. */
  public void add(Kind kind, Located at, String what, String why) {
    in(at.file()).add(kind, at.line(), what, why);
  }

  /** Reports a line of the current file, or with line 0 the whole file. See {@link Remark}. */
  public void add(Kind kind, int line, String what, String why) {
    all.add(new Remark(kind, file, line, what, why, subject));
  }

  public void leftOut(int line, String what, String why) {
    add(Kind.LEFT_OUT, line, what, why);
  }

  public void leftOut(ConfiguredConstraint constraint, String why) {
    leftOut(constraint.line(), constraint.describe(), why);
  }

  public void review(int line, String what, String why) {
    add(Kind.REVIEW, line, what, why);
  }

  public void changed(int line, String what, String why) {
    add(Kind.CHANGED, line, what, why);
  }

  public void notNeeded(int line, String what, String why) {
    add(Kind.NOT_NEEDED, line, what, why);
  }

  public void notNeeded(ConfiguredConstraint constraint, String why) {
    notNeeded(constraint.line(), constraint.describe(), why);
  }

  public void note(int line, String what, String why) {
    add(Kind.NOTE, line, what, why);
  }

  /** Reports a program if it belongs to an unsupported cloud, and returns whether it does. */
  public boolean unsupportedCloud(int line, String what, String program) {
    String cloud = TargetCloud.unsupported(program);
    if (cloud != null) {
      add(
          Kind.UNSUPPORTED_CLOUD,
          line,
          what,
          "it needs " + cloud + "; Handoff supports AWS and Oracle Cloud");
    }
    return cloud != null;
  }

  /** Records an operation that is not needed. They all share one remark. */
  public void operationNotNeeded(String resource, String operation) {
    operations.computeIfAbsent(resource, _ -> new TreeSet<>()).add(operation);
  }

  /** Records a line that is not needed. Each file gets one remark. */
  public void lineNotNeeded(int line, String what) {
    lines.computeIfAbsent(file, _ -> new TreeMap<>()).put(line, what + " (line " + line + ")");
  }

  /** Returns all remarks, losses first, each kind in configuration order. */
  public List<Remark> sorted() {
    List<Remark> sorted = new ArrayList<>(new LinkedHashSet<>(all));
    sorted.sort(
        Comparator.comparing(Remark::kind)
            .thenComparing(Remark::file)
            .thenComparingInt(Remark::line));
    if (!operations.isEmpty()) {
      StringJoiner what = new StringJoiner(", ", "operations of ", "");
      operations.forEach((id, names) -> what.add(id + " (" + String.join(", ", names) + ")"));
      sorted.add(
          new Remark(
              Kind.NOT_NEEDED,
              file,
              0,
              what.toString(),
              "the controller moves and checks addresses; services are only started, stopped and"
                  + " monitored",
              ""));
    }
    lines.forEach((name, byLine) ->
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
  public MalformedConfigurationException nothingToImport() {
    StringBuilder why =
        new StringBuilder("none of its resources is supported: there is nothing to import");
    sorted().stream()
        .filter(Remark::isLoss)
        .forEach(loss -> why.append("; ").append(loss.what()).append(": ").append(loss.why()));
    return new MalformedConfigurationException(0, 0, Quoting.oneLine(why.toString()));
  }
}

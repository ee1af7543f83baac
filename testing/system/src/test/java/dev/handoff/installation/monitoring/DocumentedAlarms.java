package dev.handoff.installation.monitoring;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;

/** The names of alarms that the manual gives for each kind of installation. */
public enum DocumentedAlarms {
  /** The reference says that the first four alarms are always installed. */
  AWS_DEFAULT("On AWS", 4),
  AWS_ALL("On AWS", Integer.MAX_VALUE),
  ORACLE("On Oracle Cloud", Integer.MAX_VALUE);

  private final String heading;
  private final int rows;

  DocumentedAlarms(String heading, int rows) {
    this.heading = heading;
    this.rows = rows;
  }

  /** Returns the names in the reference's table. */
  public Set<String> inReference() throws IOException {
    return Shipped.find("(?m)^\\| `[^|]*", readSection("docs/reference/alerts.md")).stream()
        .limit(rows)
        .flatMap(cell -> Shipped.names("`(.*?)`", cell.group()).stream())
        .collect(Collectors.toSet());
  }

  /** Returns the headings of all runbook entries for this cloud. */
  Set<String> inRunbook() throws IOException {
    return Shipped.names("(?m)^#### (.*)", readSection("docs/guides/paged.md"));
  }

  private String readSection(String page) throws IOException {
    String section = "(?ms)^## Alarms.*?^### " + heading + "$(.*?)(?:^###? |\\z)";
    return Shipped.find(section, Shipped.read(page)).getFirst().group(1);
  }
}

package dev.handoff.installation.monitoring;

import dev.handoff.manual.Excerpt;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;

/** The names of alarms that the manual gives for each kind of installation. */
public enum DocumentedAlarms {
  /** The reference says that the first four alarms are always installed. */
  AWS_DEFAULT(Excerpt.AWS_ALARMS, 4),
  AWS_ALL(Excerpt.AWS_ALARMS, Integer.MAX_VALUE),
  ORACLE(Excerpt.OCI_ALARMS, Integer.MAX_VALUE);

  private final Excerpt table;
  private final int rows;

  DocumentedAlarms(Excerpt table, int rows) {
    this.table = table;
    this.rows = rows;
  }

  /** Returns the names in the reference's table. */
  public Set<String> inReference() throws IOException {
    return Shipped.find("(?m)^\\| `[^|]*", table.text()).stream()
        .limit(rows)
        .flatMap(cell -> Shipped.names("`(.*?)`", cell.group()).stream())
        .collect(Collectors.toSet());
  }
}

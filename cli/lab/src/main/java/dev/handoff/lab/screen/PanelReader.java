package dev.handoff.lab.screen;

import java.util.HashMap;
import java.util.List;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.Status;

/**
 * A line reader with a status panel below the prompt. The reader and the panel draw under the same
 * lock, because both move the cursor.
 */
final class PanelReader extends LineReaderImpl {
  private List<AttributedString> displayedLines = List.of();
  private boolean closed;

  PanelReader(Terminal terminal) {
    super(terminal, "handoff", new HashMap<>());
  }

  /** Draws the panel, unless it is closed. Any thread may call this. */
  void showPanel(List<AttributedString> lines) {
    lock.lock();
    try {
      Status panel = closed ? null : Status.getStatus(terminal);
      if (panel != null && !lines.equals(displayedLines)) {
        displayedLines = lines;
        panel.update(lines);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Erases the panel and gives its rows back to the terminal. */
  void closePanel() {
    lock.lock();
    try {
      showPanel(List.of());
      closed = true;
      Status.getExistingStatus(terminal).ifPresent(Status::close);
    } finally {
      lock.unlock();
    }
  }
}

package dev.handoff.commands.status;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.AttributedString;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp.Capability;

/**
 * A screen that is redrawn in place. It writes only changes, and restores the terminal's content on
 * close.
 */
public final class WatchScreen implements AutoCloseable {

  private static final int READ_TIMED_OUT = -2;

  private final Terminal terminal;
  private final Attributes originalAttributes;
  private final Display display;
  private volatile boolean quitRequested;

  /**
   * Switches the terminal to raw mode and to its alternate screen, until {@link #close} is called.
   */
  public WatchScreen(Terminal terminal) {
    this.terminal = terminal;
    this.originalAttributes = terminal.enterRawMode();
    this.display = new Display(terminal, true);
    terminal.handle(Signal.INT, signal -> quitRequested = true);
    terminal.puts(Capability.enter_ca_mode);
    terminal.puts(Capability.cursor_invisible);
    display.clear();
  }

  /**
   * Opens a full-screen display on the terminal of this process.
   *
   * @throws IOException if the terminal cannot be opened
   */
  public static WatchScreen open() throws IOException {
    return new WatchScreen(TerminalBuilder.builder().system(true).build());
  }

  /**
   * Returns the usable width in columns. The last column is excluded, because a terminal that wraps
   * automatically may lose it.
   */
  public int columns() {
    return Math.max(1, terminal.getSize().getColumns() - 1);
  }

  /** Replaces the displayed lines. Shows a count of those that do not fit. */
  public void show(List<String> lines) {
    int rows = Math.max(2, terminal.getSize().getRows());
    List<String> fitting = new ArrayList<>(lines.subList(0, Math.min(rows, lines.size())));
    if (lines.size() > rows) {
      fitting.set(rows - 1, "... and " + (lines.size() - rows + 1) + " more lines");
    }
    display.resize(terminal.getSize());
    display.update(
        fitting.stream()
            .map(AttributedString::fromAnsi)
            .map(line -> line.columnSubSequence(0, columns()))
            .toList(),
        0);
  }

  /**
   * Waits for the given number of milliseconds and returns true, or returns false as soon as the
   * user quits with {@code q} or Ctrl-C.
   */
  public boolean awaitNextFrame(long millis) {
    long deadlineNanos = System.nanoTime() + millis * 1_000_000;
    while (!quitRequested) {
      long remainingMillis = (deadlineNanos - System.nanoTime()) / 1_000_000;
      if (remainingMillis <= 0) {
        return true;
      }
      try {
        int key = terminal.reader().read(remainingMillis);
        quitRequested |= key != READ_TIMED_OUT && (key == 'q' || key == 'Q' || key < 0);
      } catch (IOException e) {
        quitRequested = true; // Quit, because the terminal can no longer be read.
      }
    }
    return false;
  }

  @Override
  public void close() throws IOException {
    terminal.puts(Capability.cursor_visible);
    terminal.puts(Capability.exit_ca_mode);
    terminal.setAttributes(originalAttributes);
    terminal.close();
  }
}

package dev.handoff.lab.screen;

import dev.handoff.events.spec.GroupSpec;
import dev.handoff.lab.Lab;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.text.AnsiColors;
import dev.handoff.ui.text.LineWrapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jline.reader.Completer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.completer.StringsCompleter;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;

/** The lab's terminal UI: a scrolling log, a prompt and a live status panel. */
public final class TerminalScreen implements AutoCloseable {

  private static final long REFRESH_NANOS = 200_000_000;

  private final Terminal terminal;
  private final PanelReader reader;
  private final AnsiColors colors;
  private volatile boolean closed;

  public TerminalScreen(Terminal terminal, AnsiColors colors) {
    this.terminal = terminal;
    this.colors = colors;
    reader = new PanelReader(terminal);
    reader.setCompleter(createCompleter(List.of()));
  }

  /**
   * Takes over the terminal of this process.
   *
   * @throws IOException if the terminal cannot be opened
   */
  public static TerminalScreen open(AnsiColors colors) throws IOException {
    return new TerminalScreen(TerminalBuilder.builder().system(true).dumb(true).build(), colors);
  }

  /**
   * Returns a consumer that prints each line above the prompt. Any thread may call the consumer.
   */
  public Consumer<String> linePrinter() {
    return line -> wrapLine(AttributedString.fromAnsi(line)).forEach(reader::printAbove);
  }

  /**
   * Wraps a line at word boundaries to the terminal's width, and keeps the line's colours and
   * indentation.
   */
  private List<AttributedString> wrapLine(AttributedString line) {
    String plain = line.toString();
    if (plain.length() <= terminalWidth()) {
      return List.of(line);
    }
    String margin = " ".repeat(plain.length() - plain.stripLeading().length());
    List<AttributedString> parts = new ArrayList<>();
    int end = 0;
    for (String part : LineWrapper.wrap(margin, margin + "    ", plain.strip(), terminalWidth())) {
      String words = part.stripLeading();
      int start = plain.indexOf(words, end);
      end = start + words.length();
      parts.add(
          new AttributedStringBuilder()
              .append(" ".repeat(part.length() - words.length()))
              .append(line.subSequence(start, end))
              .toAttributedString());
    }
    return List.copyOf(parts);
  }

  private int terminalWidth() {
    int columns = terminal.getSize().getColumns();
    return columns < 20 ? 80 : columns;
  }

  /** Runs the interactive prompt until the user types {@code quit}, Ctrl-C or Ctrl-D. */
  public void run(Lab lab, ClusterClient client) {
    FaultCommandParser parser = new FaultCommandParser(lab.spec(), _ -> Optional.empty());
    reader.setCompleter(
        createCompleter(
            Stream.of(
                    parser.nodeNames(),
                    parser.serviceNames(),
                    lab.spec().groups().stream().map(GroupSpec::name).toList())
                .flatMap(List::stream)
                .toList()));
    LabHelp.welcomeLines(lab).forEach(linePrinter());
    Thread.ofVirtual().name("panel").start(() -> refreshPanelUntilClosed(lab));
    Prompt prompt = new Prompt(lab, client, linePrinter());
    boolean keepRunning = true;
    while (keepRunning) {
      try {
        keepRunning = prompt.runCommand(reader.readLine(colors.bold("handoff> ")));
      } catch (UserInterruptException | EndOfFileException e) {
        keepRunning = false;
      }
    }
  }

  private void refreshPanelUntilClosed(Lab lab) {
    while (!closed) {
      showPanel(
          lab.view()
              .map(view -> PanelText.formatLines(view, colors))
              .orElse(List.of("no cluster")));
      LockSupport.parkNanos(REFRESH_NANOS);
    }
  }

  /**
   * Replaces the content of the status panel. The panel takes at most half of the screen, and long
   * lines are truncated at a word boundary.
   */
  public void showPanel(List<String> lines) {
    int width = terminalWidth();
    reader.showPanel(
        Stream.concat(Stream.of("-".repeat(width - 1)), lines.stream())
            .limit(Math.max(3, terminal.getSize().getRows() / 2))
            .map(line -> truncateLine(AttributedString.fromAnsi(line), width))
            .toList());
  }

  private static AttributedString truncateLine(AttributedString line, int width) {
    if (line.length() < width) {
      return line;
    }
    int end = LineWrapper.wrap("", "", line.toString(), width - 3).getFirst().length();
    return new AttributedStringBuilder()
        .append(line.subSequence(0, end))
        .append(" …")
        .toAttributedString();
  }

  private static Completer createCompleter(List<String> names) {
    List<String> words = new ArrayList<>(FaultCommandParser.VERBS);
    words.addAll(
        List.of("move", "ban", "clear", "cleanup", "standby", "online", "maintenance", "apply"));
    words.addAll(List.of("status", "history", "mail", "help", "quit"));
    words.addAll(names);
    return new StringsCompleter(words);
  }

  @Override
  public void close() {
    closed = true;
    reader.closePanel();
    try {
      terminal.close();
    } catch (IOException e) {
      // Ignore the error, because the terminal is gone and has no settings left to restore.
      closed = true;
    }
  }
}

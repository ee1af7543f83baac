package dev.handoff.ui.help;

/** Renders help for a terminal of 80 columns. Lines break only at spaces, and never in examples. */
public final class HelpText {

  private static final int WIDTH = 80;
  private static final int MAX_TERM_WIDTH = 22;

  private final StringBuilder text = new StringBuilder();

  private HelpText() {}

  /** Returns the text of {@code --help}, with a line break at its end. */
  public static String of(HelpPage page) {
    return new HelpText().render(page);
  }

  private String render(HelpPage page) {
    text.append("Usage: ").append(page.synopsis()).append('\n');
    for (String paragraph : page.paragraphs()) {
      text.append('\n');
      appendWrapped(paragraph, 0);
    }
    text.append(page.examples().size() == 1 ? "\nExample:\n" : "\nExamples:\n");
    for (String example : page.examples()) {
      text.append("  ").append(example).append('\n');
    }
    int width = termColumnWidth(page);
    for (HelpPage.Section section : page.sections()) {
      text.append('\n').append(section.heading()).append(":\n");
      for (HelpPage.Item item : section.items()) {
        appendItem(item, width);
      }
    }
    return text.toString();
  }

  private static int termColumnWidth(HelpPage page) {
    return page.sections().stream()
        .flatMap(section -> section.items().stream())
        .mapToInt(item -> item.term().length())
        .filter(length -> length <= MAX_TERM_WIDTH)
        .max()
        .orElse(MAX_TERM_WIDTH);
  }

  private void appendItem(HelpPage.Item item, int termWidth) {
    int indent = termWidth + 4;
    text.append("  ").append(item.term());
    if (item.term().length() > termWidth) {
      text.append('\n');
    }
    text.repeat(' ', indent - currentColumn());
    appendWrapped(item.text(), indent);
  }

  private void appendWrapped(String paragraph, int indent) {
    for (String word : paragraph.split(" ", -1)) {
      if (currentColumn() > indent) {
        if (currentColumn() + 1 + word.length() > WIDTH) {
          text.append('\n').repeat(' ', indent);
        } else {
          text.append(' ');
        }
      }
      text.append(word);
    }
    text.append('\n');
  }

  private int currentColumn() {
    return text.length() - text.lastIndexOf("\n") - 1;
  }
}

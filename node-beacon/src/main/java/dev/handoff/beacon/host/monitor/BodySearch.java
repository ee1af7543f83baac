package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.host.exec.Task;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Searches a text for a pattern with a timeout, because backtracking can take almost forever. */
final class BodySearch {

  /** Result of a search. */
  enum Result {
    FOUND,
    NOT_FOUND,
    /** The search timed out or was cancelled. */
    GIVEN_UP,
    /** The pattern is invalid, or overflows the stack on this text. */
    UNUSABLE
  }

  private BodySearch() {}

  /**
   * Searches the text for a regular expression, and gives up if the timeout expires or the task is
   * killed.
   */
  static Result find(String pattern, String text, Duration timeout, Task task) {
    try {
      long deadlineNanos = System.nanoTime() + timeout.toNanos();
      boolean found =
          Pattern.compile(pattern).matcher(new DeadlineText(text, deadlineNanos, task)).find();
      return found ? Result.FOUND : Result.NOT_FOUND;
    } catch (SearchAbortedException e) {
      return Result.GIVEN_UP;
    } catch (PatternSyntaxException | StackOverflowError e) {
      return Result.UNUSABLE;
    }
  }

  /**
   * A text that aborts the regex matcher reading it once the deadline has passed or the task is
   * killed.
   */
  private static final class DeadlineText implements CharSequence {

    /** Number of characters read between deadline checks. */
    private static final int CHECK_INTERVAL = 1024;

    private final CharSequence text;
    private final long deadlineNanos;
    private final Task task;
    private int reads;

    DeadlineText(CharSequence text, long deadlineNanos, Task task) {
      this.text = text;
      this.deadlineNanos = deadlineNanos;
      this.task = task;
    }

    @Override
    public char charAt(int index) {
      if (++reads % CHECK_INTERVAL == 0
          && (System.nanoTime() - deadlineNanos > 0 || task.isKilled())) {
        throw new SearchAbortedException();
      }
      return text.charAt(index);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.subSequence(start, end);
    }

    @Override
    public String toString() {
      return text.toString();
    }
  }

  /** Aborts the matcher. Internal to this class. */
  private static final class SearchAbortedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SearchAbortedException() {
      super(null, null, false, false);
    }
  }
}

package dev.handoff.beacon.loop;

/** What a monitor, a start or a stop came to. Details are for people. */
public sealed interface TaskResult {

  TaskResult OK = new Ok("");

  /** Why it was not good; if it was, a warning or empty. */
  String detail();

  /**
   * It did what it should.
   *
   * @param detail a warning, for example that the check cannot see a crash; empty: none
   */
  record Ok(String detail) implements TaskResult {}

  /**
   * It was carried out and the answer is no.
   *
   * @param removed the service was taken away by another program, without a fault of its own, and
   *     can be put back while all that uses it runs on
   */
  record Failed(String detail, boolean removed) implements TaskResult {

    /** A failure of the service itself. */
    public Failed(String detail) {
      this(detail, false);
    }
  }

  /** It could not be carried out, which says nothing about the service. */
  record Unknown(String detail) implements TaskResult {}
}

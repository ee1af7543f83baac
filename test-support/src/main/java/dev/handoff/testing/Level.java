package dev.handoff.testing;

/** The level at which the tests run. */
public final class Level {

  private Level() {}

  /** Returns whether the build runs with {@code -Pfull}. */
  public static boolean isFull() {
    return "full".equals(System.getProperty("handoff.level"));
  }

  /** Returns how many seeds or cases a {@link Sampled} test plays at this level. */
  public static int cases(int sample, int all) {
    return isFull() ? all : sample;
  }
}

package dev.handoff.oci.network;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads paginated lists. Any page may be empty. */
final class Paged {

  private static final int MAX_PAGES = 100;

  private Paged() {}

  /**
   * One page.
   *
   * @param next token for the next page; null on the last page
   */
  record Page<T>(List<T> items, @Nullable String next) {}

  /**
   * Reads all pages.
   *
   * @throws IllegalStateException if there are too many
   */
  static <T> List<T> all(Function<@Nullable String, Page<T>> read) {
    List<T> all = new ArrayList<>();
    String next = null;
    for (int i = 0; i < MAX_PAGES; i++) {
      Page<T> page = read.apply(next);
      all.addAll(page.items());
      next = page.next();
      if (next == null) {
        return all;
      }
    }
    throw new IllegalStateException("an OCI list has more than " + MAX_PAGES + " pages");
  }
}

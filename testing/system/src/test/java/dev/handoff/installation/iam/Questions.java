package dev.handoff.installation.iam;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Records policy checks and this evaluator's results in {@code target/iam-questions.jsonl}. {@code
 * .ci/iam-simulate} repeats them with another evaluator.
 */
public final class Questions {

  private static final Path FILE =
      Path.of(System.getProperty("basedir", "")).resolve("target/iam-questions.jsonl");

  private Questions() {}

  /**
   * Records a check.
   *
   * @param policies documents of one role
   */
  public static synchronized void keep(
      List<JsonObject> policies, Request request, boolean allowed) {
    Gson gson = new Gson();
    JsonObject query = gson.toJsonTree(request).getAsJsonObject();
    query.add("policies", gson.toJsonTree(policies));
    query.addProperty("allowed", allowed);
    try {
      // Appends, because the two levels of tests run in different JVMs.
      Files.createDirectories(FILE.getParent());
      Files.writeString(FILE, query + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("a question cannot be kept", e);
    }
  }
}

package dev.handoff.tools.acceptance;

import com.google.gson.JsonObject;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;

/** Reads module outputs in the format of {@code terraform output -json}. */
public final class Outputs {

  private Outputs() {}

  /** Returns a string output. */
  public static String text(JsonObject outputs, String name) {
    return outputs.getAsJsonObject(name).get("value").getAsString();
  }

  /** Returns the created cluster's spec. */
  public static ClusterSpec spec(JsonObject outputs) {
    return switch (SpecReader.read("cluster.yaml", text(outputs, "spec"))) {
      case SpecResult.Valid valid -> valid.spec();
      case SpecResult.Invalid invalid ->
          throw new IllegalStateException("the module's output 'spec' is invalid: " + invalid);
    };
  }
}

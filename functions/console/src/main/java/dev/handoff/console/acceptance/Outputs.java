package dev.handoff.console.acceptance;

import com.google.gson.JsonObject;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.yaml.SpecReader;
import dev.handoff.events.yaml.SpecResult;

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

package dev.handoff.tools.acceptance.terraform;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;

/** Makes sure that a plan removes only what its run has created. */
public final class OwnResources {

  private final String tag;
  private final String run;

  /**
   * @param tag the tag key on all of a run's resources
   * @param run the tag value
   */
  public OwnResources(String tag, String run) {
    this.tag = tag;
    this.run = run;
  }

  /**
   * Returns the plan's taggable resources that lack this run's tag. Untaggable resources (routes,
   * attachments) belong to a taggable one.
   *
   * @param plan a plan with refreshed state
   */
  public List<String> foreign(JsonObject plan) {
    List<String> foreign = new ArrayList<>();
    if (plan.get("prior_state") instanceof JsonObject state
        && state.get("values") instanceof JsonObject values) {
      collect(values.getAsJsonObject("root_module"), foreign);
    }
    return foreign;
  }

  private void collect(JsonObject module, List<String> foreign) {
    for (JsonElement each : elements(module, "resources")) {
      JsonObject resource = each.getAsJsonObject();
      JsonObject values = resource.getAsJsonObject("values");
      if (resource.get("mode").getAsString().equals("managed") && !isOwn(values)) {
        foreign.add(resource.get("address").getAsString());
      }
    }
    elements(module, "child_modules").forEach(child -> collect(child.getAsJsonObject(), foreign));
  }

  /**
   * Checks {@code tags_all} (AWS) or {@code freeform_tags} (Oracle). On Oracle Cloud the
   * installation's tag is enough, because it also holds the run's name.
   */
  private boolean isOwn(JsonObject values) {
    if (values.has("tags_all")) {
      return has(values.get("tags_all"), tag);
    }
    return !values.has("freeform_tags")
        || has(values.get("freeform_tags"), tag)
        || has(values.get("freeform_tags"), "handoff");
  }

  private boolean has(JsonElement tags, String key) {
    return tags instanceof JsonObject all && new JsonPrimitive(run).equals(all.get(key));
  }

  private static Iterable<JsonElement> elements(JsonObject object, String name) {
    return object.has(name) ? object.getAsJsonArray(name) : List.of();
  }
}

package dev.handoff.console.acceptance.terraform;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.handoff.status.client.ClusterClientException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds what a killed Terraform had just created and not yet recorded, and takes it into the state,
 * so that it is used or removed like everything else.
 */
public final class Unrecorded {

  private final Terraform terraform;
  private final Ids ids;
  private final Consumer<String> progress;

  /** Knows how Terraform's import calls things of a cloud. */
  @FunctionalInterface
  public interface Ids {
    /**
     * The id of something that may exist.
     *
     * @param type of the resource, for example {@code aws_sqs_queue}
     * @param planned its arguments
     * @return empty if there is no such thing, or if it goes away with another one
     */
    Optional<String> of(String type, JsonObject planned) throws ClusterClientException;
  }

  public Unrecorded(Terraform terraform, Ids ids, Consumer<String> progress) {
    this.terraform = terraform;
    this.ids = ids;
    this.progress = progress;
  }

  /**
   * Does nothing where Terraform has always come to its own end.
   *
   * @param stateWasLost what was created last may be missing in the state, too
   * @return whether it was killed while it created something
   */
  public boolean adopt(boolean stateWasLost) throws ClusterClientException {
    Set<String> unfinished = new TerraformLog(terraform.log()).unfinished(stateWasLost);
    if (unfinished.isEmpty()) {
      return false;
    }
    for (JsonElement each : terraform.plan().getAsJsonArray("resource_changes")) {
      JsonObject resource = each.getAsJsonObject();
      String address = resource.get("address").getAsString();
      JsonObject change = resource.getAsJsonObject("change");
      if (unfinished.contains(address)
          && change.getAsJsonArray("actions").toString().contains("\"create\"")) {
        Optional<String> id =
            ids.of(resource.get("type").getAsString(), change.getAsJsonObject("after"));
        if (id.isPresent() && terraform.adopt(address, id.get())) {
          progress.accept("found " + id.get() + ", which was created and not recorded");
        }
      }
    }
    terraform.closeLog();
    return true;
  }
}

package dev.handoff.tools.acceptance.terraform;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.handoff.status.client.ClusterClientException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Imports resources that a killed Terraform created but did not record, so they are used or removed
 * like all others.
 */
public final class Unrecorded {

  private final Terraform terraform;
  private final Ids ids;
  private final Consumer<String> progress;

  /** Looks up Terraform import ids for a cloud. */
  @FunctionalInterface
  public interface Ids {
    /**
     * Returns the id of a resource that may exist.
     *
     * @param type the resource type, for example {@code aws_sqs_queue}
     * @param planned its arguments
     * @return empty if it does not exist or is deleted with another resource
     */
    Optional<String> of(String type, JsonObject planned) throws ClusterClientException;
  }

  public Unrecorded(Terraform terraform, Ids ids, Consumer<String> progress) {
    this.terraform = terraform;
    this.ids = ids;
    this.progress = progress;
  }

  /**
   * Imports the resources, if Terraform was killed.
   *
   * @param stateWasLost whether the state may also lack recently created resources
   * @return whether Terraform was killed during creation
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

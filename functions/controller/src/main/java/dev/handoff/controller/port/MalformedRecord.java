package dev.handoff.controller.port;

import dev.handoff.events.json.Json;
import dev.handoff.events.json.MalformedMessageException;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains a stored record that cannot be parsed: a later version wrote it, or it is damaged. */
public final class MalformedRecord {

  /**
   * The part of a stored record that every version of Handoff can parse. It covers both storage
   * layouts: the bare record, and the record wrapped in an object under the key {@code record}.
   */
  private record Header(@Nullable Wrapped record, @Nullable Observations observations) {

    @Nullable String version() {
      Observations found = record == null ? observations : record.observations();
      return found == null ? null : found.controllerVersion();
    }
  }

  private record Wrapped(@Nullable Observations observations) {}

  private record Observations(@Nullable String controllerVersion) {}

  private MalformedRecord() {}

  /**
   * Returns the read result for a record that cannot be parsed. Its message gives the error and the
   * remedy.
   */
  public static ClusterStore.Reading toUnreadable(
      String cluster, String json, MalformedMessageException error) {
    String remedy =
        findNewerWriterVersion(json)
            .map(version ->
                "version "
                    + version
                    + " of Handoff wrote it, so keep the record and roll forward to that version")
            .orElse("if it is damaged, delete it and apply your spec, which adopts what runs");
    return new ClusterStore.Reading.Unreadable(
        "the record of cluster %s: %s; %s".formatted(cluster, error.getMessage(), remedy));
  }

  private static Optional<String> findNewerWriterVersion(String json) {
    String ownVersion = MalformedRecord.class.getPackage().getImplementationVersion();
    try {
      return Optional.ofNullable(Json.read(json, Header.class).version())
          .filter(writer ->
              ownVersion == null || Version.parse(writer).compareTo(Version.parse(ownVersion)) > 0);
    } catch (MalformedMessageException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}

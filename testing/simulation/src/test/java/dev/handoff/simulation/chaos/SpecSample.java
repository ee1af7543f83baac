package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.json.Json;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A sample spec. In a release's folder, a file beside it has the JSON that the release wrote. */
record SpecSample(Path yaml) {

  /** Returns the samples of a folder whose names match a glob. Fails if there is none. */
  static List<SpecSample> find(Path folder, String glob) throws IOException {
    var matcher = folder.getFileSystem().getPathMatcher("glob:" + glob);
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> found =
          files.filter(file -> matcher.matches(file.getFileName())).sorted().toList();
      assertNotEquals(List.of(), found, folder + " has no " + glob);
      return found.stream().map(SpecSample::new).toList();
    }
  }

  /**
   * Returns the spec, followed by the records that are derived from it: a member of each pool,
   * which the controller adds to the stored spec, and the service type of each address that a node
   * adds to its interface, which is identified by a hash of its JSON.
   */
  List<Object> readRecords() throws IOException {
    SpecResult read = SpecReader.read(yaml.toString(), Files.readString(yaml));
    ClusterSpec spec = assertInstanceOf(SpecResult.Valid.class, read, read::toString).spec();
    List<Object> records = new ArrayList<>(List.of(spec));
    spec.pools()
        .forEach(pool -> records.add(pool.createMember("i-1", "eni-1", "zone-1", "10.0.0.1")));
    spec.addresses()
        .flatMap(address -> address.interfaceService().stream())
        .forEach(service -> records.add(service.kind()));
    return records;
  }

  /** Returns the JSON that this version writes for each of {@link #readRecords}. */
  List<String> presentJson() throws IOException {
    return readRecords().stream().map(SpecSample::toJson).toList();
  }

  List<String> recordedJson() throws IOException {
    return Files.readAllLines(jsonFile());
  }

  /** Copies the YAML into a folder, and writes its JSON beside it. */
  void recordIn(Path folder) throws IOException {
    var copy = new SpecSample(Files.copy(yaml, folder.resolve(yaml.getFileName())));
    Files.write(copy.jsonFile(), presentJson());
  }

  private Path jsonFile() {
    return yaml.resolveSibling(yaml.getFileName().toString().replace(".yaml", ".jsonl"));
  }

  private static String toJson(Object value) {
    if (!(value instanceof NodeSpec)) {
      return Json.write(value);
    }
    // Omit a member's attributes. A later version may add some, because every version accepts any.
    JsonObject member = JsonParser.parseString(Json.write(value)).getAsJsonObject();
    member.remove("attributes");
    return member.toString();
  }
}

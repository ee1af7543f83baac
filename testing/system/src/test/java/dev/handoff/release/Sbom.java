package dev.handoff.release;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** A CycloneDX document as the build writes it. */
record Sbom(JsonObject document) {

  static Sbom read(Path file) throws IOException {
    return new Sbom(JsonParser.parseString(Files.readString(file)).getAsJsonObject());
  }

  List<JsonObject> components() {
    List<JsonObject> components = new ArrayList<>();
    for (JsonElement component : document.getAsJsonArray("components")) {
      components.add(component.getAsJsonObject());
    }
    return components;
  }

  /** The SHA-256 of each jar by its file name; the module's own jar is not a component. */
  TreeMap<String, String> jars() {
    TreeMap<String, String> jars = new TreeMap<>();
    for (JsonObject component : components()) {
      if (text(component, "type").equals("library")) {
        for (JsonElement hash : component.getAsJsonArray("hashes")) {
          if (text(hash.getAsJsonObject(), "alg").equals("SHA-256")) {
            jars.put(jarName(component), text(hash.getAsJsonObject(), "content"));
          }
        }
      }
    }
    return jars;
  }

  /** The jar of the module that the document describes. */
  String ownJar() {
    return jarName(document.getAsJsonObject("metadata").getAsJsonObject("component"));
  }

  private static String jarName(JsonObject component) {
    return text(component, "name") + "-" + text(component, "version") + ".jar";
  }

  static String text(JsonObject object, String member) {
    return object.get(member).getAsString();
  }
}

package dev.handoff.release;

import dev.handoff.packages.format.BuildSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Selects the files of the repository that a release contains. */
record SourceTree(Path root) {

  private static final Pattern SOURCE =
      Pattern.compile(
          ".*(\\.(tf|tftpl|yaml|json|txt|md|py|sh|java|options)|/Dockerfile)|examples/[^/]+/[^/~]+");

  /** Tests, and what Terraform and SAM leave in a work tree. Variables and state hold secrets. */
  private static final Pattern EXCLUDED = Pattern.compile("/(\\.|tests/|mocks/)|\\.tf(vars|state)");

  Path resolve(String path) {
    return root.resolve(path);
  }

  /** Returns the source files in some folders of {@code infra/}, by their path below it. */
  Map<String, Path> infra(String... folders) throws IOException {
    Map<String, Path> files = new TreeMap<>();
    for (String folder : folders) {
      for (Path file : BuildSteps.files(resolve("infra/" + folder))) {
        String path = resolve("infra").relativize(file).toString();
        if (SOURCE.matcher(path).matches() && !EXCLUDED.matcher(path).find()) {
          files.put(path, file);
        }
      }
    }
    return files;
  }

  /** Returns the manual's pages, pictures and samples, without what only MkDocs needs. */
  List<Path> manual() throws IOException {
    return BuildSteps.files(resolve("docs")).stream()
        .filter(file ->
            resolve("docs")
                .relativize(file)
                .toString()
                .matches("[^.]+\\.(md|svg)|samples/[^.].*[^~]"))
        .toList();
  }

  /** Returns the JSON Schemas of the files that users write. */
  List<Path> schemas() throws IOException {
    return BuildSteps.files(resolve("events/config/src/main/resources")).stream()
        .filter(file -> file.toString().endsWith(".schema.json"))
        .toList();
  }

  /**
   * Returns the changelog's section for a version. A snapshot gets the first section.
   *
   * @throws IOException if there is no such section
   */
  String releaseNotes(String version) throws IOException {
    String heading =
        version.endsWith("-SNAPSHOT") ? ".*" : "\\[?" + Pattern.quote(version) + "(?:[\\] ].*)?";
    Matcher section =
        Pattern.compile("(?m)^## " + heading + "\n(?s)(.*?)(?=^## |\\z)")
            .matcher(Files.readString(resolve("CHANGELOG.md")));
    if (!section.find()) {
      throw new IOException("CHANGELOG.md has no section '## " + version + "'. Add it.");
    }
    return "# Handoff " + version + "\n\n" + section.group(1).strip() + "\n";
  }
}

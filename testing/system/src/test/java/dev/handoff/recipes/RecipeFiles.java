package dev.handoff.recipes;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.DebianTree;
import dev.handoff.testbed.VirtualMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder of a recipe, as the manual of a build shows it.
 *
 * @param suite the release of Debian on the machines
 */
record RecipeFiles(Recipe recipe, Build build, String suite) {

  static final String DEBIAN_12 = "bookworm";
  static final String DEBIAN_13 = "trixie";

  private static final Pattern INSTALL = Pattern.compile("(?m)^apt-get install -y (.*)$");

  RecipeFiles(Recipe recipe) throws IOException {
    this(recipe, Build.OWN);
  }

  RecipeFiles(Recipe recipe, Build build) throws IOException {
    this(recipe, build, DebianTree.suite());
  }

  /**
   * Returns the files on the release of Debian that the property {@code handoff.recipe-suite}
   * names, or else on that of all other tests. {@code .ci/run} sets the property by the commit.
   */
  static RecipeFiles onTheChosenRelease(Recipe recipe) throws IOException {
    String suite = System.getProperty("handoff.recipe-suite", DebianTree.suite());
    return new RecipeFiles(recipe, Build.OWN, suite);
  }

  /** Another build gets its own files if it has the recipe, because they may differ. */
  private Path specFile() {
    Path theirs = build.checkout().resolve("infra/examples").resolve(recipe.spec).normalize();
    return Files.exists(theirs) ? theirs : new RecipeFiles(recipe, Build.OWN, suite).specFile();
  }

  private Path file(String name) {
    return specFile().resolveSibling(name);
  }

  /** Returns a file with the password that the bed's clients use. */
  String read(String name) throws IOException {
    return Files.readString(file(name)).replace("CHANGE-THIS-PASSWORD", "password-of-the-bed");
  }

  String specText() throws IOException {
    if (recipe == Recipe.HAPROXY_IMPORTED) {
      return ImportedPair.of(build).spec();
    }
    String text = Files.readString(specFile());
    return suite.equals(DEBIAN_12)
        ? text.replace("unit: postfix\n", "unit: postfix@-\n")
            .replace("unit: postgresql@17-", "unit: postgresql@15-")
        : text;
  }

  ClusterSpec spec() throws IOException {
    return switch (SpecReader.read(recipe.spec, specText())) {
      case SpecResult.Valid valid -> valid.spec();
      case SpecResult.Invalid invalid -> throw new AssertionError(invalid.toString());
    };
  }

  String beaconSettings() throws IOException {
    if (recipe == Recipe.HAPROXY_IMPORTED) {
      return ImportedPair.of(build).beaconSettings();
    }
    return Files.exists(file("allow.yaml")) ? read("allow.yaml") : "";
  }

  /** Returns the packages of {@code setup.sh}. A node has no internet, so its disk brings them. */
  String packages() throws IOException {
    Matcher line = INSTALL.matcher(read("setup.sh"));
    if (!line.find()) {
      throw new AssertionError(file("setup.sh") + " installs no package");
    }
    return (line.group(1) + " " + recipe.packagesOfTheBed()).strip();
  }

  /** Copies the folder to a node, and runs {@code setup.sh} there. */
  void setUp(VirtualMachine node, Map<String, String> placeholders)
      throws IOException, InterruptedException {
    try (Stream<Path> files = Files.list(file("."))) {
      for (Path file : files.toList()) {
        String text = read(file.getFileName().toString());
        for (var placeholder : placeholders.entrySet()) {
          text = text.replace(placeholder.getKey(), placeholder.getValue());
        }
        node.write("/root/recipe/" + file.getFileName(), text);
      }
    }
    node.sh("cd /root/recipe; sh setup.sh");
  }
}

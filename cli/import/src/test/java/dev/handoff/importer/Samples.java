package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.handoff.config.OpenChoice;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.importer.draft.ImportResult;
import dev.handoff.importer.draft.ImportResult.Imported;
import dev.handoff.importer.draft.ImportResult.Refused;
import dev.handoff.importer.draft.TargetCloud;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Configurations of the same clusters, as each of Pacemaker's tools shows them. */
public final class Samples {

  private static final Map<String, List<String>> FORMS =
      Map.of(
          "eip-apache", List.of("cib.xml", "crm.txt"),
          "vip-apache-ping", List.of("cib.xml", "crm.txt", "commands.txt"),
          "vip-haproxy", List.of("cib.xml", "crm.txt"),
          "route-vip", List.of("cib.xml", "crm.txt"),
          "oci-private-ip", List.of("cib.xml", "crm.txt"),
          "two-groups", List.of("cib.xml", "crm.txt"));

  private Samples() {}

  public static Stream<String> systems() {
    return FORMS.keySet().stream().sorted();
  }

  /** Returns all configurations as {@code system/form}. */
  static Stream<String> all() {
    return systems()
        .flatMap(system ->
            Objects.requireNonNull(FORMS.get(system)).stream().map(form -> system + "/" + form));
  }

  static byte[] bytes(String name) {
    try (InputStream in = Samples.class.getResourceAsStream(name)) {
      return Objects.requireNonNull(in, name).readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static String text(String name) {
    return new String(bytes(name), StandardCharsets.UTF_8);
  }

  /** Comments name the ids of constraints, which differ from tool to tool. */
  public static String withoutComments(String spec) {
    return spec.replaceAll("(?m)^ *#.*\n", "");
  }

  public static ImportResult read(String text) {
    return read(text.getBytes(StandardCharsets.UTF_8), null);
  }

  /** Imports the bytes from a temporary file, which messages call {@code in}. */
  static ImportResult read(byte[] bytes, @Nullable TargetCloud cloud) {
    try {
      // The folder is empty otherwise, so that the import finds no scripts beside the file.
      Path folder = Files.createTempDirectory("import");
      Path file = Files.write(folder.resolve("in"), bytes);
      try {
        return new Importer("in", "spec", cloud).read(file);
      } finally {
        Files.delete(file);
        Files.delete(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the import, and asserts that it leaves no choice open without a mark. */
  public static Imported imported(String text) {
    return switch (read(text)) {
      case Imported imported -> {
        if (imported.complete() && imported.problems().isEmpty()) {
          assertEquals(List.of(), openChoices(imported));
        }
        yield imported;
      }
      case Refused refused -> fail(refused.reason());
    };
  }

  public static String refusal(String text) {
    return switch (read(text)) {
      case Imported imported -> fail("was read:\n" + imported.spec());
      case Refused refused -> refused.reason();
    };
  }

  static ClusterSpec spec(Imported imported) {
    assertEquals(List.of(), imported.problems());
    return ((SpecResult.Valid) SpecReader.read("spec", imported.spec())).spec();
  }

  /** Returns the choices for which {@code validate} and {@code apply} refuse the spec. */
  static List<OpenChoice> openChoices(Imported imported) {
    assertEquals(List.of(), imported.problems());
    return ((SpecResult.Valid) SpecReader.read("spec", imported.spec())).openChoices();
  }

  /** Asserts that the spec is valid and contains this part, with line breaks as single spaces. */
  static void assertSpecContains(Imported imported, String part) {
    assertEquals(List.of(), imported.problems());
    assertTrue(imported.spec().replaceAll("\\s+", " ").contains(part), imported.spec());
  }

  /** Asserts that everything is carried over. Scripts may still be marked for review. */
  static void assertNothingLost(Imported imported) {
    assertEquals(
        List.of(),
        imported.remarks().stream()
            .filter(remark -> remark.matches(".*: (not carried over|cloud not supported): .*"))
            .toList());
  }
}

package dev.handoff.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.simulation.chaos.FaultModel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GuaranteesPageTest {

  private static final Path PAGE = Path.of("..", "..", "internals", "invariants.md");
  private static final Pattern CHECKER = Pattern.compile("^Checker: `([a-z-]+)`");
  private static final Pattern HEADING = Pattern.compile("^### (\\d+)\\. (.+)$");

  @Test
  void thePageAndTheCheckersNameTheSameGuarantees() throws IOException {
    Set<String> named = new TreeSet<>();
    for (String line : lines()) {
      Matcher checker = CHECKER.matcher(line);
      if (checker.find()) {
        assertTrue(named.add(checker.group(1)), checker.group(1) + " is named twice");
      }
    }
    assertEquals(Invariants.names(), named);
  }

  @Test
  void everyGuaranteeHasACheckerOrSaysThatItHasNoneAndWhatItDoesNotPromise() throws IOException {
    List<String> incomplete = new ArrayList<>();
    String page = String.join("\n", lines());
    for (String section : page.split("(?m)^(?=### )", -1)) {
      if (HEADING.matcher(section.lines().findFirst().orElse("")).matches()
          && !((section.contains("\nChecker: `") || section.contains("\nChecked by: "))
              && section.contains("\nNot promised: "))) {
        incomplete.add(section);
      }
    }
    assertEquals(List.of(), incomplete);
  }

  @Test
  void everyExceptionOfACheckerIsNamedUnderItsGuarantee() throws IOException {
    List<String> sections = List.of(String.join("\n", lines()).split("(?m)^(?=### )", -1));
    for (Excuse excuse : Excuse.values()) {
      String checker = "Checker: `" + excuse.invariant() + "`";
      assertTrue(
          sections.stream()
              .anyMatch(s -> s.contains(checker) && s.contains("`" + excuse.key() + "`")),
          excuse::key);
    }
  }

  @Test
  void thePageNamesEachPromiseWithItsFaultModel() throws IOException {
    String page = String.join("\n", lines());

    for (FaultModel model : FaultModel.values()) {
      model
          .promise()
          .map(promise -> "| `%s` | `%s` |".formatted(promise.name(), model.key()))
          .ifPresent(row -> assertTrue(page.contains(row), row));
    }
  }

  @Test
  void theNumbersAreInOrder() throws IOException {
    List<Integer> numbers = new ArrayList<>();
    for (String line : lines()) {
      Matcher heading = HEADING.matcher(line);
      if (heading.matches()) {
        numbers.add(Integer.parseInt(heading.group(1)));
      }
    }
    assertEquals(IntStream.rangeClosed(1, numbers.size()).boxed().toList(), numbers);
  }

  private static List<String> lines() throws IOException {
    return Files.readAllLines(PAGE, StandardCharsets.UTF_8);
  }
}

package dev.handoff.installation;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the rules of internals/decisions/0018-module-layout.md on the compiled main code. */
final class LayoutTest {

  private static final Path ROOT = Policies.root().toAbsolutePath().normalize();
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

  private static JavaClasses product;

  @BeforeAll
  static void importClasses() throws IOException {
    List<Path> folders =
        MODULE
            .matcher(Files.readString(ROOT.resolve("pom.xml")))
            .results()
            .map(module -> module.group(1))
            // These build the packages or hold test code.
            .filter(module -> !module.matches("infra/.*|testing/(fixtures|system)"))
            .map(module -> ROOT.resolve(module).resolve("target/classes"))
            .toList();
    for (Path folder : folders) {
      assertTrue(Files.isDirectory(folder), folder + " is missing: build all modules first");
    }
    product = new ClassFileImporter().importPaths(folders);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("dev.handoff.(**)").should().beFreeOfCycles().check(product);
  }

  @Test
  void functionsUseNoCommandLineLibrary() {
    noClasses()
        .that(areIn("functions"))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("picocli..")
        .check(product);
  }

  @Test
  void theNamesOfExceptionsEndInException() {
    classes()
        .that(DescribedPredicate.describe("extend an exception", LayoutTest::extendsAnException))
        .should()
        .haveSimpleNameEndingWith("Exception")
        .check(product);
  }

  @Test
  void onlyTheEntryPointsOfTheCloudsShareAPublicName() {
    Map<String, List<JavaClass>> shared =
        product.stream()
            .filter(type -> !type.getName().contains("$")) // Neither nested nor generated.
            .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
            .collect(groupingBy(JavaClass::getSimpleName));
    shared.values().removeIf(types -> types.size() == 1);

    assertEquals(List.of("HandoffFunction"), List.copyOf(shared.keySet()), shared::toString);
  }

  /** Goes by the name, because archunit.properties saves the time to import the libraries. */
  private static boolean extendsAnException(JavaClass type) {
    return type.getAllRawSuperclasses().stream()
        .anyMatch(parent -> parent.getSimpleName().endsWith("Exception"));
  }

  private static DescribedPredicate<JavaClass> areIn(String folder) {
    return DescribedPredicate.describe(
        "are in " + folder + "/",
        type ->
            type.getSource()
                .filter(source -> Path.of(source.getUri()).startsWith(ROOT.resolve(folder)))
                .isPresent());
  }
}

package dev.handoff.simulation.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.handoff.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks a naming rule of the core. This is the first module that sees all of it. */
@Slow
class CopyingMethodsTest {

  /** A call such as {@code record.held(null)} would read like a question, and not like a change. */
  @Test
  void aMethodThatReturnsAChangedCopyOfItsRecordBeginsWithWith() {
    List<String> others =
        new ClassFileImporter()
                .withImportOption(
                    file -> !file.contains("test-classes") && !file.contains("-tests.jar"))
                .importPackages(
                    "dev.handoff.events", "dev.handoff.controller", "dev.handoff.beacon")
                .stream()
                .filter(JavaClass::isRecord)
                .filter(type -> !type.getSimpleName().equals("Score")) // It is a number.
                .flatMap(type -> type.getMethods().stream())
                .filter(CopyingMethodsTest::copies)
                .filter(method -> !method.getName().matches("with.*|lambda.*"))
                .map(JavaMethod::getFullName)
                .toList();

    assertEquals(List.of(), others);
  }

  /** A method that takes a second record of the same type combines the two, and is no copy. */
  private static boolean copies(JavaMethod method) {
    JavaClass type = method.getOwner();
    return !method.getModifiers().contains(JavaModifier.STATIC)
        && method.getRawReturnType().equals(type)
        && !method.getRawParameterTypes().contains(type);
  }
}

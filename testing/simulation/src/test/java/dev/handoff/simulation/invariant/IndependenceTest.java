package dev.handoff.simulation.invariant;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.handoff.controller.alert.Alerts;
import dev.handoff.controller.evaluation.Trigger;
import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.NodeChannel;
import org.junit.jupiter.api.Test;

/** A checker that read the controller's record would let a bug write its own excuse. */
class IndependenceTest {
  private static final JavaClasses JUDGES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("dev.handoff.simulation.invariant", "dev.handoff.simulation.client");

  /** What goes into a function, and the list of the entries that people are mailed about. */
  @Test
  void checkersAndClientsKnowOnlyTheEdgeOfTheController() {
    noClasses()
        .should()
        .dependOnClassesThat(
            resideInAPackage("dev.handoff.controller..")
                .and(
                    not(
                        belongToAnyOf(
                            Trigger.class,
                            NodeChannel.NodeReading.class,
                            Addresses.Place.class,
                            Alerts.class))))
        .check(JUDGES);
  }
}

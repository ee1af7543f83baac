package dev.handoff.ci;

import static java.util.stream.Collectors.toCollection;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Asks JUnit which tests this module has, without running them. */
public final class SystemTests {

  /** All test methods, as JUnit gives them to a filter. */
  static final List<TestDescriptor> ALL = discover();

  private SystemTests() {}

  /**
   * Returns the full names of the classes that have a test with these tags.
   *
   * @param tags an expression of JUnit's, such as {@code full & !on-demand}
   */
  public static Set<String> classes(String tags) {
    PostDiscoveryFilter filter = TagFilter.includeTags(tags);
    return ALL.stream()
        .filter(test -> filter.apply(test).included())
        .map(test -> test.getUniqueId().getSegments().get(1).getValue())
        .collect(toCollection(TreeSet::new));
  }

  private static List<TestDescriptor> discover() {
    List<TestDescriptor> tests = new ArrayList<>();
    PostDiscoveryFilter collector =
        test -> {
          if (test.getChildren().isEmpty() && !test.isRoot()) {
            tests.add(test);
          }
          return FilterResult.included("all");
        };
    // Without the filter of the shards that this JVM was started for.
    LauncherConfig config =
        LauncherConfig.builder()
            .enablePostDiscoveryFilterAutoRegistration(false)
            .enableLauncherSessionListenerAutoRegistration(false)
            .addPostDiscoveryFilters(collector)
            .build();
    Set<Path> classes = Set.of(Path.of("target/test-classes"));
    LauncherFactory.create(config)
        .discover(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClasspathRoots(classes))
                .filters(ClassNameFilter.includeClassNamePatterns(".*(Test|IT)"))
                .build());
    return List.copyOf(tests);
  }
}

package dev.handoff.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Set;
import java.util.TreeSet;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * A JVM of {@code .ci/test}. It takes one test class after the other, so that they share loaded
 * classes and local servers, as they do under Surefire.
 *
 * <p>A request is a line with {@code describe} or {@code run}, and the name of a class. Each line
 * of the answer has a kind, a name and a text, with tabs between them. The kinds are {@code tag},
 * {@code passed}, {@code skipped}, {@code failed}, and at last {@code end}. Line breaks in a text
 * are sent as form feeds.
 */
public final class TestWorker implements TestExecutionListener {

  private final PrintStream answers;

  private TestWorker(PrintStream answers) {
    this.answers = answers;
  }

  /**
   * The arguments are the pipe of the requests, that of the answers, and a tag expression that
   * selects the tests. The standard streams are left to the tests.
   */
  public static void main(String[] args) throws IOException {
    try (BufferedReader requests = new BufferedReader(new FileReader(args[0], UTF_8));
        PrintStream answers = new PrintStream(new FileOutputStream(args[1]), true, UTF_8);
        LauncherSession session = LauncherFactory.openSession()) {
      TestWorker worker = new TestWorker(answers);
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        String[] words = line.split(" ", 2);
        worker.serve(session.getLauncher(), words[0], tests(words[1], args[2]));
      }
    }
    // A test may have left a thread behind.
    System.exit(0);
  }

  private static LauncherDiscoveryRequest tests(String className, String tags) {
    return LauncherDiscoveryRequestBuilder.request()
        .selectors(selectClass(className))
        .filters(TagFilter.includeTags(tags))
        .build();
  }

  private void serve(Launcher launcher, String verb, LauncherDiscoveryRequest tests) {
    if (verb.equals("describe")) {
      tags(launcher.discover(tests)).forEach(tag -> answer("tag", tag, ""));
    } else {
      launcher.execute(tests, this);
    }
    answer("end", "", "");
  }

  /** Returns "test" if there is one, and the tags and required tools of all tests. */
  private static Set<String> tags(TestPlan plan) {
    Set<String> tags = new TreeSet<>();
    for (TestIdentifier root : plan.getRoots()) {
      for (TestIdentifier test : plan.getDescendants(root)) {
        tags.add("test");
        test.getTags().forEach(tag -> tags.add(tag.getName()));
        if (test.getSource().orElse(null) instanceof MethodSource method) {
          AnnotationSupport.findAnnotation(method.getJavaClass(), Requires.class)
              .ifPresent(requires -> add(requires, tags));
        }
      }
    }
    return tags;
  }

  private static void add(Requires requires, Set<String> tags) {
    for (Tool tool : requires.value()) {
      tags.add(tool.name());
    }
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    answer("skipped", name(test), reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    StringWriter trace = new StringWriter();
    result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(new PrintWriter(trace)));
    switch (result.getStatus()) {
      case FAILED -> answer("failed", name(test), trace.toString());
      case ABORTED -> answer("skipped", name(test), trace.toString());
      case SUCCESSFUL -> {
        if (test.isTest()) {
          answer("passed", name(test), "");
        }
      }
    }
  }

  private static String name(TestIdentifier test) {
    return test.getLegacyReportingName().replaceAll("\\s", " ");
  }

  private void answer(String kind, String name, String text) {
    answers.println(kind + "\t" + name + "\t" + text.replaceAll("\\R", "\f"));
  }
}

package dev.handoff.tools.docs;

import dev.handoff.tools.HandoffParser;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/** Checks the commands of a shell example without running them. */
final class ShellCommands {

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<skip>#.*|\\d?[<>]+&? *[^\\s(|;]+)|(?<end>[\\n|;&()])|(?:'[^']*'|\"[^\"]*\"|[^\\s|;&()<>])+");

  private ShellCommands() {}

  /**
   * Returns the problems of all commands in a script.
   *
   * @param complete false for a mention in a sentence, which may omit arguments or use placeholders
   */
  static List<String> problems(String script, boolean complete) {
    List<String> problems = new ArrayList<>();
    List<String> words = new ArrayList<>();
    Matcher token = TOKEN.matcher(script.replace("\\\n", " ") + "\n");
    while (token.find()) {
      if (token.group("end") != null) {
        check(words, complete)
            .forEach(problem -> problems.add(String.join(" ", words) + ": " + problem));
        words.clear();
      } else if (token.group("skip") == null
          && !(words.isEmpty() && token.group().matches("sudo|\\$|[A-Z_]+=.*"))) {
        words.add(token.group().replaceAll("['\"]", ""));
      }
    }
    return problems;
  }

  private static Stream<String> check(List<String> words, boolean complete) {
    if (words.isEmpty()) {
      return Stream.empty();
    }
    List<String> arguments = words.subList(1, words.size());
    return Stream.concat(
        words.stream().filter(Repository::isMissingPath).map(path -> path + " does not exist"),
        switch (words.getFirst().replaceFirst(".*/", "")) {
          case "handoff" -> handoff(arguments, complete);
          case "mvnw" -> maven(arguments);
          case "handoff-beacon" ->
              arguments.stream()
                  .limit(1)
                  .filter(word -> !Repository.contains("BeaconMain.java", '"' + word + '"'))
                  .map(word -> "unknown command " + word);
          default -> Stream.empty();
        });
  }

  private static Stream<String> handoff(List<String> arguments, boolean complete) {
    try {
      HandoffParser.parse(
          arguments.stream()
              .takeWhile(word -> complete || !word.matches("[A-Z]+|[\\[…].*"))
              .toArray(String[]::new));
      return Stream.empty();
    } catch (ParameterException e) {
      return !complete && e instanceof MissingParameterException
          ? Stream.empty()
          : Stream.of(String.valueOf(e.getMessage()));
    }
  }

  /** Checks the modules, profiles, tests and properties of a Maven command. */
  private static Stream<String> maven(List<String> arguments) {
    return Pattern.compile(" (-pl |-P|-Dtest=|-D(?=handoff\\.))([\\w.,/*-]+)")
        .matcher(" " + String.join(" ", arguments))
        .results()
        .flatMap(option ->
            Arrays.stream(option.group(2).split(",", -1))
                .filter(name -> !exists(option.group(1), name)))
        .map(name -> "the build has no " + name);
  }

  private static boolean exists(String option, String name) {
    return switch (option) {
      case "-pl " -> Files.exists(Repository.ROOT.resolve(name).resolve("pom.xml"));
      case "-P" -> Repository.contains("pom.xml", "<id>" + name + "</id>");
      case "-Dtest=" -> hasTest(name);
      default ->
          Repository.contains("pom.xml", name)
              || Repository.contains(".*\\.java", '"' + name + '"');
    };
  }

  /** Takes the pattern of a class's name, which may follow the folder of a package. */
  private static boolean hasTest(String pattern) {
    String folder = pattern.replaceFirst("(\\*\\*/)?[^/]*$", "");
    String name = pattern.substring(pattern.lastIndexOf('/') + 1);
    return Repository.files(name.replace("*", ".*") + "\\.java")
        .anyMatch(file -> file.toString().contains(folder));
  }
}

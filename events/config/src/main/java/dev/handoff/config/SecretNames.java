package dev.handoff.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Warns about environment variables and OCF parameters whose names suggest a secret. A spec must
 * not contain secrets, because everyone who may view the cluster can read it. A value that is an
 * absolute path causes no warning.
 */
public final class SecretNames {

  private static final List<String> SECRET_SUFFIXES =
      List.of("password", "passwd", "passphrase", "secret", "token");

  private static final Set<String> SECRET_WORDS =
      Set.of("key", "apikey", "pass", "pwd", "credential", "credentials");

  private final Problems problems;

  SecretNames(Problems problems) {
    this.problems = problems;
  }

  /**
   * Warns about each entry that looks like a secret in one of a service's mappings.
   *
   * @param key the key of the mapping, such as {@code environment}; a missing mapping is ignored
   */
  void warnAboutSecrets(Fields service, String key) {
    if (service.optionalValue(key) instanceof MappingNode names) {
      for (NodeTuple entry : names.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode name
            && looksLikeSecret(name.getValue())
            && entry.getValueNode() instanceof ScalarNode value
            && !value.getValue().startsWith("/")) {
          problems.warn(
              Place.of(name),
              Problems.quote(name.getValue())
                  + " looks like a secret, and anyone who can view the cluster can read it: put "
                  + "it into a file on the nodes, and its path here");
        }
      }
    }
  }

  /**
   * Returns whether any word in the name suggests a secret. The name is split into words at
   * camel-case boundaries, and at characters other than letters and digits.
   */
  public static boolean looksLikeSecret(String name) {
    String spaced = name.replaceAll("(?<=[a-z0-9])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    return Arrays.stream(spaced.split("[^a-z0-9]+", -1))
        .anyMatch(word ->
            SECRET_WORDS.contains(word) || SECRET_SUFFIXES.stream().anyMatch(word::endsWith));
  }
}

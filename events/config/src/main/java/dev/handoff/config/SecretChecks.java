package dev.handoff.config;

import dev.handoff.events.text.Secrets;
import dev.handoff.events.text.Secrets.Verdict;
import java.util.List;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Refuses the passwords in a spec file, and warns of other {@linkplain Secrets secrets}, because
 * the file gets committed, and every node and viewer can read it. No message shows the value.
 */
record SecretChecks(Problems problems) {

  private static final Pattern URL_WITH_LOGIN = Pattern.compile("https?://[^/?#]*@");

  private static final String USE_SCRIPT =
      "let the program or a script read it from a file on the nodes";

  void check(Node root) {
    YamlEntry.walk(root).forEach(this::checkEntry);
  }

  private void checkEntry(YamlEntry entry) {
    List<ScalarNode> words = entry.commandWords();
    List<Verdict> verdicts =
        Secrets.judgeCommand(words.stream().map(ScalarNode::getValue).toList());
    for (int i = 0; i < words.size(); i++) {
      report(verdicts.get(i), words.get(i), "an argument of '" + entry.key() + "'", USE_SCRIPT);
    }
    if (entry.value() instanceof ScalarNode scalar
        && !Scalars.isNull(scalar)
        && !entry.isCommandWord()) {
      checkScalar(entry, scalar);
    }
  }

  private void checkScalar(YamlEntry entry, ScalarNode scalar) {
    String name = entry.key();
    String value = scalar.getValue();
    boolean isCheckedUrl = !entry.isServiceSetting() && List.of("http", "url").contains(name);
    if (isCheckedUrl && URL_WITH_LOGIN.matcher(value).lookingAt()) {
      problems.refuse(
          Place.of(scalar),
          "the URL has a login, which the check would never send",
          "ask a page without a login, or use a 'command' check whose script reads the password"
              + " from a file on the nodes");
      return;
    }
    Verdict verdict = Secrets.judgeSetting(name, value);
    if (verdict != Verdict.NONE) {
      String file = Secrets.FOLDER + name;
      String advice =
          entry.isServiceSetting()
              ? "put the value into a file such as %s on each node, and write that path here"
                  .formatted(file)
              : USE_SCRIPT;
      report(verdict, scalar, Problems.quote(name), advice);
    }
  }

  private void report(Verdict verdict, ScalarNode value, String label, String advice) {
    String audience = ", which every node and viewer could read";
    switch (verdict) {
      case PASSWORD ->
          problems.refuse(Place.of(value), label + " holds a password" + audience, advice);
      case SUSPECTED ->
          problems.warn(Place.of(value), label + " may hold a secret" + audience + "; " + advice);
      case NONE -> {}
    }
  }
}

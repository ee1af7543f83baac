package dev.handoff.ui.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.TestRecords;
import dev.handoff.events.DeletionPolicy;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Lifetime;
import dev.handoff.ui.InvalidInputException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class OperatorLineTest {

  static Stream<Arguments> lines() {
    return Stream.of(
        Arguments.of("move web", TestRecords.move("web", null, null)),
        Arguments.of("move web node-b", TestRecords.move("web", "node-b", null)),
        Arguments.of(
            "move web node-b --lifetime 30m",
            TestRecords.move("web", "node-b", Lifetime.of(Duration.ofMinutes(30)))),
        Arguments.of(
            "ban --lifetime=1h web",
            TestRecords.ban("web", null, Lifetime.of(Duration.ofHours(1)))),
        Arguments.of("ban web --lifetime forever", TestRecords.ban("web", null, Lifetime.FOREVER)),
        Arguments.of("clear web", new OperatorCommand.Clear("web", null)),
        Arguments.of("clear web node-a", new OperatorCommand.Clear("web", "node-a")),
        Arguments.of("cleanup httpd node-a", new OperatorCommand.Cleanup("httpd", "node-a")),
        Arguments.of("standby 'node-a'", TestRecords.standby("node-a")),
        Arguments.of("online node-a", new OperatorCommand.Online("node-a")),
        Arguments.of("maintenance on", OperatorCommand.Maintenance.ofDefaultLifetime(true)),
        Arguments.of("maintenance off", OperatorCommand.Maintenance.ofDefaultLifetime(false)),
        Arguments.of("  destroy  --yes", new OperatorCommand.Destroy(new DeletionPolicy.Keep())),
        Arguments.of(
            "destroy --addresses release --yes",
            new OperatorCommand.Destroy(new DeletionPolicy.Release())));
  }

  @ParameterizedTest
  @MethodSource("lines")
  void understandsEveryVerb(String line, OperatorCommand expected) throws InvalidInputException {
    OperatorLine.Result.Parsed understood =
        assertInstanceOf(OperatorLine.Result.Parsed.class, OperatorLine.parse(line));

    assertEquals(expected, understood.verb().command(Path.of("")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "~~ | no command; allowed: apply, move",
        "moev web | unknown command 'moev'; allowed: apply, move",
        "cleanup | usage: handoff cleanup GROUP [NODE]",
        "standby a b | usage: handoff standby [--yes] NODE",
        "maintenance maybe | on, off",
        "move web --lifetime 5 | '5' is not a whole number with its unit",
        "move web --lifetme 5m | --lifetme",
        "move web --lifetime 0s | a lifetime of PT0S is out of range",
        "ban web --lifetime ever | nor forever",
      })
  void saysWhatItWouldUnderstand(String line, String hint) {
    String why =
        assertInstanceOf(OperatorLine.Result.ParseError.class, OperatorLine.parse(line)).message();

    assertTrue(why.contains(hint), why);
  }

  @Test
  void destroysNothingUntilItIsConfirmed() {
    OperatorLine.Result.Parsed destroy =
        assertInstanceOf(
            OperatorLine.Result.Parsed.class, OperatorLine.parse("destroy --addresses release"));

    InvalidInputException refusal =
        assertThrows(InvalidInputException.class, () -> destroy.verb().command(Path.of("")));
    assertTrue(String.valueOf(refusal.getMessage()).contains("add --yes"));
  }

  @Test
  void aSpecThatCannotBeReadIsBadInput() {
    OperatorLine.Result.Parsed apply =
        assertInstanceOf(
            OperatorLine.Result.Parsed.class, OperatorLine.parse("apply nowhere.yaml"));

    InvalidInputException refusal =
        assertThrows(
            InvalidInputException.class, () -> apply.verb().command(Path.of("/no/such/folder")));
    assertTrue(String.valueOf(refusal.getMessage()).contains("there is no such file"));
  }

  @Test
  void listsTheCallersVerbsOnlyForAnUnknownCommand() {
    List<String> others = List.of("kill", "quit");

    var unknown =
        assertInstanceOf(OperatorLine.Result.ParseError.class, OperatorLine.parse("kil", others));

    assertTrue(unknown.message().endsWith(", kill, quit"), unknown.message());
    assertEquals(OperatorLine.parse("standby"), OperatorLine.parse("standby", others));
  }

  @Test
  void destroyRefusesANodeAndSaysToMoveFirst() {
    OperatorLine.Result.Parsed destroy =
        assertInstanceOf(
            OperatorLine.Result.Parsed.class,
            OperatorLine.parse("destroy --addresses node-b --yes"));

    InvalidInputException refusal =
        assertThrows(InvalidInputException.class, () -> destroy.verb().command(Path.of("")));

    assertTrue(
        String.valueOf(refusal.getMessage()).contains("first run 'handoff move GROUP NODE'"));
  }
}

package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that are readable, and whose stored spec keeps running, but that are not applied. */
class RefusalsTest {

  private static final String SECRET = "hunter22";

  private static String spec(String node, String service, String rule) {
    return """
    cluster: w
    nodes:
      a: %s
    groups:
      g:
        resources:
          s: %s
    probes: {disk: {type: disk}, lag: {type: command, command: [/bin/lag]}, ok: {type: command, command: [/bin/ok], result: exit-code}}
    constraints:
      - type: location
        group: g
        score: -1
        rule: %s
    """
        .formatted(node, service, rule);
  }

  private static String withNode(String node) {
    return spec(node, "{type: systemd, unit: app}", "disk < 5");
  }

  private static String withService(String service) {
    return spec("{}", service, "disk < 5");
  }

  private static String withRule(String rule) {
    return spec("{attributes: {site: north}}", "{type: systemd, unit: app}", rule);
  }

  /** Reads a spec, which the controller and the beacons must keep accepting whatever is refused. */
  private static SpecResult.Valid read(String yaml) {
    var valid = assertInstanceOf(SpecResult.Valid.class, SpecReader.read("f", yaml));
    assertEquals(List.of(), SpecChecks.findProblems(valid.spec()));
    return valid;
  }

  private static String onlyRefusal(String yaml) {
    List<SpecProblem> refusals = read(yaml).refusals();
    assertEquals(1, refusals.size(), refusals::toString);
    return refusals.getFirst().toString();
  }

  private static String onlyWarning(String yaml) {
    SpecResult.Valid valid = read(yaml);
    assertEquals(List.of(), valid.refusals());
    assertEquals(1, valid.warnings().size(), valid.warnings()::toString);
    return valid.warnings().getFirst();
  }

  private static void assertSilent(String yaml) {
    SpecResult.Valid valid = read(yaml);
    assertEquals(List.of(), valid.refusals());
    assertEquals(List.of(), valid.warnings());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "disk < 5%",
        "disk < 10G",
        "disk < 0,5",
        "disk < \"5\"",
        "disk < 1.000.000",
        "disk = \"05\"",
        "site = north or (ok = true and lag > 1)"
      })
  void aNumericProbeIsNeverComparedWithText(String rule) {
    String refusal = onlyRefusal(withRule(rule));

    assertTrue(
        refusal.matches("f:13:11: probe '\\w+' publishes a number, but the rule compares it .*"),
        refusal);
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk < 5.5", "ok != \"0\"", "lag = behind", "site > m", "lag > 1.2.3"})
  void otherComparisonsAreValid(String rule) {
    assertSilent(withRule(rule));
  }

  @Test
  void aUnitAfterAnyOtherNumberGetsAWarning() {
    assertTrue(onlyWarning(withRule("lag > 5s")).contains("compares 'lag' with '5s' as text"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "site != “north”|f:13:19: U+201C (LEFT DOUBLE QUOTATION MARK) usually comes from pasting; type straight quotes",
        "site != north\u00a0|f:13:24: U+00A0 (NO-BREAK SPACE) usually comes from pasting; type a plain space, or delete it",
        "site != 𝄞\u200b|f:13:20: U+200B (ZERO WIDTH SPACE) usually comes from pasting; delete this invisible character",
        "site != eu–1|f:13:21: U+2013 (EN DASH) usually comes from pasting; type '-' or '--'",
        "\"site != ' #\u2060'\"|f:13:23: U+2060 (WORD JOINER) usually comes from pasting; delete this invisible character"
      },
      quoteCharacter = '`')
  void aPastedCharacterIsNamedWithItsPlace(String rule, String refusal) {
    assertEquals(refusal, onlyRefusal(withRule(rule)));
  }

  @Test
  void pastedIndentationIsReportedInPlaceOfTheErrorsThatItCauses() {
    String yaml = withNode("{}").replace("\n  a:", "\n\u00a0\u00a0a:");

    assertEquals(
        "f:3:1: U+00A0 (NO-BREAK SPACE) usually comes from pasting; type a plain space, or delete it",
        SpecReader.read("f", yaml).toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"größe", "北京，上海", "Мар’їнка", "می\u200cخواهم", "\"a\\u2013b\""})
  void lettersOfAnyScriptAndEscapesAreValid(String value) {
    assertSilent(withNode("\n    attributes:\n      site: " + value));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{type: process, command: [nginx, –t]}",
        "{type: systemd, unit: app, backup-check: [nginx, –t]}",
        "{type: systemd, unit: app, monitor: {http: {url: 'http://h/', body: a–b}}}"
      })
  void aCommandOrAnExpectedBodyOnlyGetsAWarning(String service) {
    assertTrue(onlyWarning(withService(service)).contains("U+2013 (EN DASH)"));
  }

  @Test
  void anIdThatWasCopiedWithACommaIsRefused() {
    assertEquals(
        "f:4:16: 'interface' of node 'a' contains ',', which no id has; delete it",
        onlyRefusal(withNode("\n    interface: eni-0aaa,")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {type: ocf, agent: 'h:app', parameters: {test_passwd: hunter22}}          | such as /etc/handoff/secrets/test_passwd
          {type: process, command: [app], environment: {URL: 'pg://u:hunter22@h'}}  | such as /etc/handoff/secrets/URL
          {type: process, command: [app], environment: {start: --password=hunter22}} | such as /etc/handoff/secrets/start
          {type: process, command: [app, --password=hunter22]}                      | a script
          {type: external, monitor: {command: [sh, -c, 'PGPASSWORD=hunter22 psql']}} | a script
          {type: external, monitor: {http: 'http://admin:hunter22@h/'}}             | would never send
          {type: external, monitor: {http: {url: 'http://hunter22@h/'}}}            | would never send
          """)
  void aPasswordIsRefusedWithThePlaceWhereItBelongs(String service, String advice) {
    String refusal = onlyRefusal(withService(service));

    assertTrue(refusal.startsWith("f:7:") && refusal.contains(advice), refusal);
    assertFalse(refusal.contains(SECRET), refusal);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{type: ocf, agent: 'h:app', parameters: {api_token: hunter22}}",
        "{type: ocf, agent: 'h:app', parameters: {db_pwd: hunter22}}",
        "{type: external, monitor: {command: [redis-cli, -a, hunter22, ping]}}",
        "{type: external, monitor: {http: 'http://h/health?password=hunter22'}}"
      })
  void anotherSecretGetsAWarning(String service) {
    String warning = onlyWarning(withService(service));

    assertTrue(warning.contains("may hold a secret"), warning);
    assertFalse(warning.contains(SECRET), warning);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{type: ocf, agent: 'h:app', parameters: {passwd: /etc/handoff/secrets/db, keyboard: x}}",
        "{type: external, monitor: {command: [sh, -c, 'PGPASSWORD=$(cat /etc/pw) psql']}}",
        "{type: external, monitor: {http: 'http://h/health?mail=me@example.com'}}"
      })
  void aReferenceToASecretIsValid(String service) {
    assertSilent(withService(service));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{type: external, monitor: {http: 'admin:hunter22@h/'}}",
        "{type: external, monitor: {http: 'http://admin:hunter22 x@h/'}}",
        "{type: process, command: [app], environment: {DB_PASSWORD=hunter22}}",
        "{type: process, command: [app], environment: {DB_PASSWORD:hunter22}}"
      })
  void anErrorDoesNotQuoteASecret(String service) {
    String errors = SpecReader.read("f", withService(service)).toString();

    assertTrue(errors.startsWith("f:7:") && errors.contains("(hidden)"), errors);
    assertFalse(errors.contains(SECRET), errors);
  }
}

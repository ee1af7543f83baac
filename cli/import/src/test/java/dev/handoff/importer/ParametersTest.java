package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.ParameterSamples.Sample;
import dev.handoff.importer.draft.ImportResult.Imported;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parameters of a keepalived.conf are expanded as by keepalived, or their line is marked. */
final class ParametersTest {

  @ParameterizedTest
  @MethodSource("dev.handoff.importer.ParameterSamples#all")
  void expandsAsKeepalivedDoes(Sample sample) {
    assertEquals(sample.command(), sample.importedCommand());
  }

  @Test
  void aCommentBehindAnAddressLeavesItsPrefix() {
    Imported imported =
        Samples.imported(
            "$IP=10.0.1.200 # shop\nvrrp_instance v {\nvirtual_ipaddress {\n${IP}/24\n}\n}");

    Samples.assertSpecContains(imported, "address: 10.0.1.200 prefix: 24");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '' | script ${_PWD}/check | in:7: not carried over: $_PWD: a predefined
          '' | script "/bin/true ${_RANDOM 1 5}" | in:7: not carried over: $_RANDOM: a predefined
          $A=${_INSTANCE} | script "/bin/true ${A}" | in:7: not carried over: $_INSTANCE
          $A=a\\#b | script "/bin/true ${A}" | in:7: not carried over: $A: a value with an escaped
          $L=@a fall 2 | script /bin/true;$L | in:8: not carried over: @a fall
          $U="http://localhost/" | script "/bin/true ${U}" | in:7: not carried over: the end of the command of x
          $A=one | script "/bin/true $A" | in:7: not carried over: $A: keepalived does not expand it here
          @a $A=one;@b $M= \\;fall 2 | script /bin/true | in:2: not carried over: a continued line
          $M=fall 2 \\;rise 2 | script /bin/true;$M | in:9: not carried over: $M: a value of several
          '' | script /bin/true;~SEQ(N, 2, 2) fall $N | in:8: not carried over: ~SEQ: a repetition
          """)
  void marksTheLineThatItDoesNotExpand(String definitions, String lines, String remark) {
    Imported imported =
        Samples.imported(new Sample(definitions, lines.replace(';', '\n'), "").conf());

    assertFalse(imported.complete());
    assertTrue(imported.remarks().toString().contains(remark), imported.remarks()::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"$P =s3cret", "$P=s3cret;$P = other", "$DB-P=s3cret"})
  void marksAMistypedDefinitionWithoutShowingAValue(String definitions) {
    Imported imported = Samples.imported(new Sample(definitions, "script /bin/true", "").conf());

    Samples.assertSpecContains(imported, "keepalived takes this for no definition");
    assertFalse((imported.spec() + imported.remarks()).contains("s3cret"), imported::spec);
  }

  @Test
  void marksAQuotedProcessWithArguments() {
    String conf =
        new Sample("$P=\"python3 /srv/app.py\"", "process $P", "")
            .conf()
            .replace("vrrp_script", "vrrp_track_process")
            .replace("track_script", "track_process");

    Samples.assertSpecContains(Samples.imported(conf), "# fill in: the arguments of x");
  }

  @Test
  void refusesParametersThatAreNestedTooDeeply() {
    String chain =
        IntStream.range(0, 20)
            .mapToObj(i -> "$P%d=${P%d}".formatted(i, i + 1))
            .collect(Collectors.joining(";"));

    String reason = Samples.refusal(new Sample(chain, "script ${P0}", "").conf());

    assertTrue(reason.contains("in:26: too long or nested too deeply"), reason);
  }
}

package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.draft.ImportResult.Imported;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The import reads crm's text as crm does, or marks it. In the tables, ';' ends a statement. */
final class CrmTextTest {
  private static Imported imported(String statements) {
    return Samples.imported(
        """
        node n1
        node n2
        primitive a lsb:a
        primitive b lsb:b
        primitive c lsb:c
        """
            + statements.replace(';', '\n'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          colocation x Mandatory: a b | colocation x inf: a b
          colocation x advisory: a b | colocation x 0: a b
          location x a mandatory: n1 | location x a inf: n1
          location x a rule Mandatory: #uname eq n1 | location x a rule inf: #uname eq n1
          order x Advisory: a b | order x Optional: a b
          colocation x inf: _rsc_set_ a b | colocation x inf: b a
          property symmetric-cluster=false;property symmetric-cluster=true | property symmetric-cluster=true
          rsc_defaults priority=1 priority=2 | rsc_defaults priority=2
          rsc_defaults priority=1;rsc_defaults rsc-options: priority=2 | rsc_defaults priority=2
          property cluster-name=main;property other: cluster-name=other | property cluster-name=main
          primitive d lsb:d op monitor interval=1 interval=2 | primitive d lsb:d op monitor interval=2
          primitive d lsb:d meta priority=1 priority=2 | primitive d lsb:d meta priority=1
          order x a:start b:start c:start | order x a b c
          """)
  void twoSpellingsGiveTheSameUnmarkedSpec(String statements, String equivalent) {
    Imported imported = imported(statements);

    assertEquals(imported(equivalent).spec(), imported.spec());
    assertTrue(imported.complete(), imported.spec());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "xml <template id='t' class='lsb' type='t'/>\nprimitive d @t",
        "xml <primitive id='d' class='lsb' type='d'><meta_attributes id-ref='m'/></primitive>"
      })
  void aReferenceBetweenXmlAndAnotherStatementIsRefusedAndTheCibRecommended(String statements) {
    String refusal = Samples.refusal(statements);

    assertTrue(refusal.endsWith("import the CIB, from 'cibadmin --query'"), refusal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rsc_defaults one: priority=1;rsc_defaults priority=2 | several sets of defaults
          op_defaults $id=one timeout=1;op_defaults $id=two timeout=2 | several sets of defaults
          property one: cluster-name=a;property two: cluster-name=b | several sets of defaults
          rsc_defaults priority=1;xml <rsc_defaults><meta_attributes id="x" score="5"/></rsc_defaults> | several sets of defaults
          colocation x inf: a b:Started c | only some members of a set
          order x ( a b:start ) c | only some members of a set
          primitive d mysql params password="******" | masked a password
          xml <primitive id="d" class="ocf" provider="heartbeat" type="mysql"><instance_attributes id="i"><nvpair id="p" name="password" value="******"/></instance_attributes></primitive> | masked a password
          """)
  void aFormThatDoesNotDetermineTheClusterIsMarkedAndTheCibRecommended(
      String statements, String reason) {
    Imported imported = imported(statements);

    assertFalse(imported.complete());
    assertTrue(
        imported
            .spec()
            .lines()
            .anyMatch(line -> line.matches(".*# fill in: .*" + reason + ".*'cibadmin --query'")),
        imported.spec());
  }
}

package dev.handoff.importer;

import static dev.handoff.importer.Samples.imported;
import static dev.handoff.importer.Samples.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.importer.draft.ImportResult;
import dev.handoff.importer.draft.ImportResult.Imported;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configurations as people save and paste them, and with the passwords that they contain. */
class SavedFilesTest {

  private static final String CRM =
      """
      node 1: a
      node 2: b
      primitive ip IPaddr2 params ip=10.0.1.50 cidr_netmask=24
      """;

  private static final String CIB =
      """
      <cib><configuration><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
      <resources><primitive id="app" class="ocf" provider="heartbeat" type="anything">
      <instance_attributes id="i"><nvpair id="n" name="workdir" value="/srv/Büro"/>
      </instance_attributes></primitive></resources></configuration></cib>
      """;

  private static final String KEEPALIVED =
      """
      vrrp_instance web {
        priority 100
        virtual_ipaddress {
          10.0.1.50/24
        }
      }
      """;

  @ParameterizedTest
  @CsvSource({"UTF-16,", "UTF-16,UTF-16", "ISO-8859-1,ISO-8859-1", "UTF-8,UTF-8"})
  void aCibHasTheSameResultInAnyEncodingThatItNames(String charset, String declared) {
    String declaration = declared == null ? "" : declaration(declared);

    assertEquals(
        imported(CIB), Samples.read((declaration + CIB).getBytes(Charset.forName(charset)), null));
    assertTrue(imported(CIB).spec().contains("/srv/Büro"));
  }

  @Test
  void aDeclarationThatContradictsTheByteOrderMarkIsNamed() {
    assertEquals(
        new ImportResult.Refused(
            "in: it is not in UTF-8, as its XML declaration says: save it as UTF-8, and remove that line"),
        Samples.read((declaration("UTF-8") + CIB).getBytes(StandardCharsets.UTF_16), null));
  }

  @Test
  void aValueThatCannotBeDecodedIsRefusedAtItsPlace() {
    assertEquals(
        new ImportResult.Refused("in:3:72: this is not UTF-8 text; save the file as text in UTF-8"),
        Samples.read(CIB.getBytes(StandardCharsets.ISO_8859_1), null));
  }

  @Test
  void commentsAndDescriptionsMayContainAnything() {
    String described = CRM.replace("IPaddr2", "IPaddr2 description=\"a – \uFFFD\"");

    assertEquals(imported(CRM).spec(), imported("# “B\uFFFDro”\n" + described).spec());
    assertEquals(imported(KEEPALIVED), imported(KEEPALIVED.replace("100", "100 ! “first”")));
    assertEquals(imported(CIB), imported(CIB.replace("<cib>", "<cib a=\"–\">\u00a0<!-- “>” -->")));
  }

  @Test
  void aPastedCharacterBetweenWordsIsRefusedAtItsPlace() {
    assertTrue(refusal(CRM.replace("=24", "=“24”")).startsWith("in:3:55: U+201C "));
    assertTrue(refusal(CRM.replace(" ", "\u00a0")).startsWith("in:1:5: U+00A0 "));
    assertTrue(refusal(KEEPALIVED.replace("  pri", "\u00a0 pri")).startsWith("in:2:1: U+00A0 "));
    assertTrue(refusal(CIB.replace("\"a\"", "“a”")).startsWith("in:1:47: U+201C "));
  }

  @Test
  void aPastedCharacterInQuotesIsMarkedForReview() {
    Imported imported = imported(CRM + "primitive app anything params binfile=\"/bin/app\u200b\"");

    assertFalse(imported.complete());
    assertTrue(imported.remarks().toString().contains("in:4: to review: U+200B "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test_passwd=hunter22",
        "db_pwd=hunter22",
        "passphrase=\"hunter22 again\"",
        "additional_parameters=\"--password=hunter22\"",
        "statusurl=\"http://admin:hunter22@127.0.0.1/status\""
      })
  void aSecretParameterBecomesAFileOnTheNodes(String parameter) {
    String name = parameter.substring(0, parameter.indexOf('='));

    Imported imported =
        imported(CRM + "primitive web apache params " + parameter + " op monitor interval=10s");

    Samples.assertSpecContains(imported, name + ": /etc/handoff/secrets/web-" + name);
    Samples.assertSpecContains(imported, "# fill in: the value of " + name + " of web");
    assertFalse(imported.complete());
    assertFalse(imported.toString().contains("hunter22"), imported::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node 3: c attributes db_pwd=hunter22",
        "primitive u systemd:app params passphrase=hunter22",
        "primitive f stonith:fence_ipmilan params passwd=hunter22",
        "primitive u Dummy params config_file=\"http://u:hunter22@h/\"",
        "primitive u Dummy meta url=\"http://u:hunter22@h/\"",
        "primitive u Dummy op password=hunter22",
        "primitive u Dummy params passwd = hunter22",
        "primitive u Dummy params passwd= hunter22",
        "primitive u Dummy params passwd=/hunter22",
        "password=hunter22"
      })
  void noSecretIsWrittenOrPrinted(String statement) {
    String result = Samples.read(CRM + statement).toString();

    assertFalse(result.contains("hunter22"), result);
  }

  @Test
  void theResultIsCheckedAsByValidate() {
    String ping =
        """
        primitive ping ocf:pacemaker:ping params host_list=10.0.0.1 op monitor interval=10s
        clone pings ping
        location l ip rule -inf: pingd string:lt 5
        """;

    Imported refused = imported(CRM + ping);

    assertFalse(refused.complete());
    assertTrue(
        refused.remarks().getFirst().contains("to review: probe 'pingd' publishes a number"));
    Samples.assertSpecContains(refused, ": probe 'pingd' publishes a number");
    assertTrue(
        imported(CRM + "location l ip rule -inf: rack eq 5")
            .warnings()
            .toString()
            .contains("'rack'"));
  }

  private static String declaration(String encoding) {
    return "<?xml version=\"1.0\" encoding=\"%s\"?>".formatted(encoding);
  }
}

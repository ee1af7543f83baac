package dev.handoff.tools.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CibReaderTest {

  private static final String HEALTHY =
      """
      <cib crm_feature_set="3.15.0" have-quorum="1">
        <configuration>
          <crm_config>
            <cluster_property_set id="cib-bootstrap-options">
              <nvpair id="o" name="stonith-enabled" value="false"/>
            </cluster_property_set>
          </crm_config>
          <nodes>
            <node id="1" uname="n1"/>
            <node id="2" uname="n2"/>
          </nodes>
          <resources>
            <primitive id="r" class="ocf" provider="heartbeat" type="Dummy"/>
          </resources>
          <constraints>
            <rsc_location id="l" rsc="r" node="n2" score="10"/>
          </constraints>
        </configuration>
        <status>
          <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member"/>
          <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member"/>
        </status>
      </cib>
      """;

  private static Reading read(String document) {
    return CibReader.read(document, RandomCib.NOW);
  }

  private static String invalid(String document) {
    return assertInstanceOf(Reading.Invalid.class, read(document)).why();
  }

  private static String unsupported(String document) {
    return assertInstanceOf(Reading.Unsupported.class, read(document)).why();
  }

  @Test
  void placesAHealthyCluster() {
    assertEquals(Map.of("r", "n2"), Differential.ours(HEALTHY));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 40, 300, 700})
  void aTruncatedFileIsNotWellFormed(int length) {
    assertTrue(invalid(HEALTHY.substring(0, length)).endsWith("not well-formed XML"));
  }

  @Test
  void anEmptyFileIsRefused() {
    assertEquals("the file is empty", invalid(""));
  }

  @Test
  void aBinaryFileIsRefused() {
    assertTrue(invalid("\u0000\u0001\u0002PK").contains("not well-formed"));
  }

  @Test
  void anotherKindOfXmlIsRefused() {
    assertEquals("the root element is <html>, not <cib>", invalid("<html/>"));
    assertEquals("line 1: <cib> is not a CIB with a <configuration>", invalid("<cib/>"));
  }

  @Test
  void anEntityBombIsRefused() {
    String bomb =
        """
        <!DOCTYPE cib [<!ENTITY a "aaaaaaaaaa"><!ENTITY b "&a;&a;&a;&a;&a;&a;&a;&a;&a;&a;">]>
        <cib><configuration><nodes>&b;</nodes></configuration></cib>
        """;

    assertTrue(invalid(bomb).contains("a document type is not allowed"), invalid(bomb));
  }

  @Test
  void doesNotFetchExternalFiles() {
    String external = "<!DOCTYPE cib SYSTEM \"file:///etc/passwd\"><cib><configuration/></cib>";

    assertTrue(invalid(external).contains("a document type is not allowed"));
  }

  @Test
  void rejectsTenMegabyteFile(@TempDir Path folder) throws IOException {
    String huge = HEALTHY.replace("</cib>", " ".repeat(10 << 20) + "</cib>");
    Path file = Files.writeString(folder.resolve("cib.xml"), huge);

    assertEquals(
        new Reading.Invalid("the file is larger than 8 MB"), CibReader.read(file, RandomCib.NOW));
  }

  @Test
  void endlessNestingIsRefused() {
    String deep = "<cib>" + "<x>".repeat(1000) + "</x>".repeat(1000) + "</cib>";

    assertTrue(invalid(deep).contains("nested too deeply"), invalid(deep));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "score=\"10\"|score=\"ten\"|line 16: location of r (l): 'ten' is not a score",
        "uname=\"n2\"/>|uname=\"n1\"/>|line 10: two nodes are called n1",
        "<node id=\"1\" uname=\"n1\"/>|<node id=\"1\"/>|line 9: <node> has no uname",
        "id=\"l\" rsc|rsc|line 16: <rsc_location> has no id"
      })
  void reportsInvalidValue(String right, String wrong, String message) {
    assertEquals(message, invalid(HEALTHY.replaceFirst(right, wrong)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<master id='c'><primitive id='p' class='lsb' type='p'/></master>|clone c",
        "<clone id='c'><primitive id='p' class='lsb' type='p'/></clone>|clone c",
        "<group id='g'><meta_attributes id='m'><nvpair id='v' name='is-managed' value='false'/>"
            + "</meta_attributes><primitive id='p' class='lsb' type='p'/></group>|unmanaged group g",
        "<bundle id=\"b\"/>|bundle b (containers are not managed; a service may run one)",
        "<primitive id=\"x\" class=\"ocf\" provider=\"pacemaker\" type=\"remote\"/>|remote node x"
      })
  void reportsUnsupportedResourceKind(String resource, String why) {
    assertEquals(why, unsupported(HEALTHY.replace("</resources>", resource + "</resources>")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<rsc_ticket id=\"t\"/>|rsc_ticket t (multi-site clusters are not supported)",
        "<rsc_order id=\"o\" first=\"r\" then=\"r\" kind=\"Serialize\"/>"
            + "|order of r then r (o): there is no 'Serialize': use an order, or none",
        "<rsc_order id=\"o\" first=\"r\" then=\"r\" first-action=\"stop\"/>"
            + "|order of r then r (o): only starts can be ordered; stops run in reverse order",
        "<rsc_colocation id=\"c\" rsc=\"r\" with-rsc=\"r\" node-attribute=\"rack\"/>"
            + "|colocation of r with r (c): only colocation on the same node is supported",
        "<rsc_location id=\"d\" rsc=\"r\" node=\"n1\" score=\"0\" resource-discovery=\"never\"/>"
            + "|location of r (d): it limits resource-discovery"
      })
  void aConstraintOfAKindThatWeDoNotHaveIsNamed(String constraint, String why) {
    assertEquals(
        why, unsupported(HEALTHY.replace("</constraints>", constraint + "</constraints>")));
  }

  @ParameterizedTest
  @CsvSource({
    "placement-strategy, utilization, placement-strategy utilization",
    "shutdown-lock, true, shutdown-lock",
    "maintenance-mode, true, maintenance-mode"
  })
  void reportsUnsupportedOption(String option, String value, String why) {
    String pair = "<nvpair id=\"x\" name=\"%s\" value=\"%s\"/>".formatted(option, value);
    String document = HEALTHY.replace("</cluster_property_set>", pair + "</cluster_property_set>");

    assertEquals(why, unsupported(document));
  }

  @Test
  void reportsLostQuorumUnlessItIsIgnored() {
    String lost = HEALTHY.replace("have-quorum=\"1\"", "have-quorum=\"0\"");
    String ignore =
        "<nvpair id='q' name='no-quorum-policy' value='ignore'/></cluster_property_set>";

    assertEquals("the cluster has no quorum", unsupported(lost));
    assertEquals(
        Map.of("r", "n2"), Differential.ours(lost.replace("</cluster_property_set>", ignore)));
  }

  @ParameterizedTest
  @CsvSource({
    "maintenance, true, node n1 is in maintenance",
    "shutdown, 1749990000, node n1 is shutting down"
  })
  void reportsUnsupportedNodeState(String attribute, String value, String why) {
    String node =
        "uname='n1'><instance_attributes id='a'><nvpair id='v' name='%s' value='%s'/></instance_attributes></node>"
            .formatted(attribute, value);

    assertEquals(why, unsupported(HEALTHY.replace("uname=\"n1\"/>", node)));
  }

  @ParameterizedTest
  @CsvSource({
    "start, 0, 'resource r has changed, and must be restarted'",
    "stop, 5, a failed stop of resource r"
  })
  void reportsUnsupportedHistory(String operation, int rc, String why) {
    String history =
        """
        ><lrm><lrm_resources><lrm_resource id="r" class="ocf" provider="heartbeat" type="Dummy">
        <lrm_rsc_op id="r_last_0" operation="%s" interval="0" rc-code="%d" op-status="0" op-digest="0"
          call-id="1" transition-key="1:1:0:12345678-1234-1234-1234-123456789012"/>
        </lrm_resource></lrm_resources></lrm></node_state>
        """
            .formatted(operation, rc);

    assertEquals(why, unsupported(HEALTHY.replaceFirst("(<node_state [^>]*)/>", "$1" + history)));
  }

  @Test
  void reportsResourceActiveOnTwoNodes() {
    String history =
        """
        <lrm><lrm_resources><lrm_resource id="r" class="ocf" provider="heartbeat" type="Dummy">
        <lrm_rsc_op id="r_start_0" operation="start" interval="0" rc-code="0" op-status="0"
          op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"
          call-id="1" transition-key="1:1:0:12345678-1234-1234-1234-123456789012"/>
        </lrm_resource></lrm_resources></lrm></node_state>
        """;
    String document =
        HEALTHY.replaceAll("(<node_state [^>]*)/>", "$1>" + history.replace("\n", " "));

    assertEquals("resource r is active on several nodes: [n1, n2]", unsupported(document));
  }

  @Test
  void reportsNodeThatNeedsFencing() {
    String document =
        HEALTHY
            .replace("value=\"false\"", "value=\"true\"")
            .replace("in_ccm=\"true\" crmd=\"online\" join=\"member\"", "in_ccm=\"false\"");

    assertEquals("fencing without a fence device", unsupported(document));
    assertEquals(
        "node n1 would have to be fenced; node n2 would have to be fenced; fencing without a fence device",
        unsupported(document.replaceAll("<node_state [^>]*/>", "")));
  }

  @Test
  void aRuleThatContainsItselfIsInvalid() {
    String rule = "><rule id='x' score='1'><rule id-ref='x'/></rule></rsc_location>";
    assertEquals(
        "line 16: a rule contains itself, or too many other rules",
        invalid(HEALTHY.replace("node=\"n2\" score=\"10\"/>", rule)));
  }
}

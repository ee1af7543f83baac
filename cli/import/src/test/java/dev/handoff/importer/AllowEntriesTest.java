package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The import prints the {@code allow} key that the nodes need for its spec. */
final class AllowEntriesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lsb:app op monitor interval=5s | {commands: [["/etc/init.d/app", "start"], ["/etc/init.d/app", "stop"], ["/etc/init.d/app", "status"]]}
          ocf:heartbeat:apache params port=81 | {agents: ["heartbeat:apache"], parameters: ["port=81"]}
          ocf:heartbeat:mysql params test_passwd=hunter22 | {agents: ["heartbeat:mysql"], parameters: ["test_passwd=/etc/handoff/secrets/app-test_passwd"]}
          """)
  void namesTheEntriesOfAResource(String resource, String allow) {
    assertEquals(List.of(allow), printedEntries("primitive app " + resource));
  }

  @ParameterizedTest
  @CsvSource({"/etc/alive, /etc/alive", "alive, /FILL-IN/alive"})
  void namesTheCommandLineOfACheck(String program, String path) {
    String conf =
        """
        vrrp_script alive { script "%s -q" }
        vrrp_instance v {
          virtual_ipaddress { 10.0.0.5/24 }
          track_script { alive }
        }
        """
            .formatted(program);

    assertEquals(List.of("{commands: [[\"" + path + "\", \"-q\"]]}"), printedEntries(conf));
  }

  @Test
  void aUnitNeedsNoEntry() {
    assertEquals(List.of(), printedEntries("primitive app systemd:app"));
  }

  private static List<String> printedEntries(String configuration) {
    return Samples.imported(configuration).remarks().stream()
        .filter(remark -> remark.contains(" allow: "))
        .map(remark -> remark.replaceFirst(".* allow: ", ""))
        .toList();
  }
}

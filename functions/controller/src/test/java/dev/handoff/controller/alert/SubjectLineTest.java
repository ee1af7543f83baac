package dev.handoff.controller.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SubjectLineTest {

  @Test
  void idsOfInstancesAreCutBeforeTheAddressAndTheCause() {
    String wording =
        "moved i-4aebed18dd54d558a -> i-d1a8efe9caf7ce941 in 1.2 s (i-4aebed18dd54d558a is unreachable)";

    assertEquals(
        "edge: 203.0.113.10 moved i-4aebe.. -> i-d1a8e.. in 1.2 s (i-4aebe.. is unreachable)",
        fitted("edge", "edge", List.of("203.0.113.10"), wording));
  }

  @Test
  void idsStayWholeIfTheyFit() {
    assertEquals(
        "edge: 203.0.113.10 is served, but i-4aebed18dd54d558a is unreachable",
        fitted(
            "edge",
            "edge",
            List.of("203.0.113.10"),
            "is served, but i-4aebed18dd54d558a is unreachable"));
  }

  @Test
  void longNamesKeepTheirEndsAndAnIpv6AddressStaysWhole() {
    String wording = "is probably DOWN; production-frankfurt-proxy-01 is unreachable";

    assertEquals(
        "produc..ncers1: fd00:db8:1234:5678::10 is probably DOWN; produc..oxy-01 is unreachable",
        fitted("production-load-balancers1", "web", List.of("fd00:db8:1234:5678::10"), wording));
  }

  @Test
  void anIdOfOracleCloudKeepsItsEnd() {
    String id = "ocid1.publicip.oc1.eu-frankfurt-1." + "a".repeat(54) + "q7x2ka";

    assertEquals("shop/web: ocid..q7x2ka is DOWN", fitted("shop", "web", List.of(id), "is DOWN"));
  }

  @Test
  void aSecondAddressIsNamedInParentheses() {
    assertEquals(
        "web: 203.0.113.10 (and 10.0.1.50) is served",
        fitted("web", "web", List.of("203.0.113.10", "10.0.1.50"), "is served"));
  }

  @Test
  void manyAddressesAreCountedAfterTheFirst() {
    assertEquals(
        "nat: 203.0.113.30 +2 is DOWN",
        fitted("nat", "nat", List.of("203.0.113.30", "0.0.0.0/0", "::/0"), "is DOWN"));
  }

  private static String fitted(
      String cluster, String group, List<String> addresses, String wording) {
    return new SubjectLine(cluster, group, addresses, List.of(wording)).formatToFit();
  }
}

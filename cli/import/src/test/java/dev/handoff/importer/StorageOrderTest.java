package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An order between groups is marked if it is all that keeps storage under a service. */
final class StorageOrderTest {
  private static final String RESOURCES =
      """
      node a
      node b
      primitive disk Filesystem params device=/dev/sdb directory=/srv fstype=ext4
      primitive db systemd:postgresql
      primitive app systemd:app
      primitive ip IPaddr2 params ip=10.0.0.50 cidr_netmask=24
      """;

  @ParameterizedTest
  @CsvSource({
    "'order o Mandatory: disk db', true",
    "'group g disk app;order o Mandatory: g db', true",
    "'group g disk db;order o Mandatory: disk db', false",
    "'order o Mandatory: disk ip', false",
    "'order o Mandatory: app db', false"
  })
  void marksAnOrderThatLeavesTheGroupOfTheStorage(String lines, boolean isMarked) {
    String remarks = Samples.imported(RESOURCES + lines.replace(';', '\n')).remarks().toString();

    assertEquals(isMarked, remarks.contains("move both into one group"), remarks);
  }
}

package dev.handoff.installation.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DocumentedAlarmsTest {

  @ParameterizedTest
  @CsvSource({"AWS_ALL, On AWS", "ORACLE, On Oracle Cloud"})
  void eachAlarmHasAnEntryInTheRunbook(DocumentedAlarms alarms, String heading) throws IOException {
    String section = "(?ms)^## Alarms.*?^### " + heading + "$(.*?)(?:^###? |\\z)";
    String entries =
        Shipped.find(section, Shipped.read("docs/guides/paged.md")).getFirst().group(1);

    assertEquals(alarms.inReference(), Shipped.names("(?m)^#### (.*)", entries));
  }
}

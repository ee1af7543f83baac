package dev.handoff.ui.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.json.Json;
import dev.handoff.ui.dashboard.SampleViews;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row changes one field of a healthy cluster's JSON. Scripts branch on the resulting kind. */
class ProblemKindsTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          maintenance         | "maintenance":false | "maintenance":true
          being-destroyed     | "nodes"             | "deletionPolicy":{"type":"keep"},"nodes"
          held                | "active"            | "held"
          group-moving        | "active"            | "moving"
          fallback            | "served"            | "fallback"
          group-down          | "served"            | "not-served","outage":"lasting"
          group-unknown       | "served"            | "unknown","outage":"lasting"
          group-starting      | "served"            | "unknown","outage":"transient"
          served-by-non-owner | "owner":"a"         | "owner":"b"
          service-waiting     | "epoch"             | "reasons":["httpd waits"],"epoch"
          node-overdue        | "online"            | "overdue"
          node-never-seen     | "online"            | "never-seen"
          link-down           | "nodes"             | "warnings":[{"kind":"link-down","detail":""}],"nodes"
          """)
  void aProblemHasItsKind(String kind, String healthy, String changed) throws Exception {
    String json = Json.write(SampleViews.healthy()).replaceFirst(healthy, changed);

    ClusterHealth health = ClusterHealth.of(Json.read(json, ClusterView.class));

    assertEquals(
        List.of(kind), health.problems().stream().map(ClusterHealth.Problem::kind).toList());
  }
}

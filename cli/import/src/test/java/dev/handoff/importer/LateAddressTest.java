package dev.handoff.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.importer.draft.ImportResult.Imported;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An address after a service is marked exactly if it would get clients before that service runs.
 */
final class LateAddressTest {
  private static final Map<String, String> AGENTS =
      Map.of(
          "app", "systemd:app",
          "local", "IPaddr2 params ip=10.0.0.50 cidr_netmask=24",
          "cloud", "awsvip params secondary_private_ip=10.0.0.50",
          "route", "aws-vpc-move-ip params ip=10.0.0.50 routing_table=rtb-1",
          "eip", "awseip params allocation_id=eipalloc-1",
          "bound", "awseip params allocation_id=eipalloc-1 private_ip_address=10.0.0.50");

  private static final Pattern MARK = Pattern.compile("to review: (\\w+) is listed after app");

  @ParameterizedTest
  @CsvSource({
    "app route, route",
    "app eip, eip",
    "app cloud, cloud",
    "app local eip, eip",
    "local app bound, bound",
    "local app cloud, cloud",
    "route app local, local",
    "route app, ''",
    "eip app, ''",
    "app local, ''",
    "app cloud local, ''",
    "cloud app local, ''",
    "app local bound, ''"
  })
  void marksAnAddressThatLosesItsPlace(String members, String marked) {
    String primitives =
        Stream.of(members.split(" "))
            .map(id -> "primitive " + id + " " + AGENTS.get(id) + "\n")
            .collect(Collectors.joining());

    Imported imported = Samples.imported("node a\nnode b\n" + primitives + "group web " + members);

    assertEquals(
        marked.isEmpty() ? List.of() : List.of(marked),
        MARK.matcher(imported.remarks().toString()).results().map(m -> m.group(1)).toList());
    assertEquals(marked.isEmpty(), imported.complete(), imported.remarks()::toString);
  }
}

package dev.handoff.events.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.events.OperatorCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JsonBuilderTest {

  @Test
  void writesNullAndEmptyListsInOrder() {
    assertEquals(
        "{\"b\":null,\"a\":[]}",
        JsonBuilder.of("b", null).withOptional("c", null).with("a", List.of()).toString());
  }

  @Test
  void membersOfARecordReplaceNothingAndHaveNoTag() {
    assertEquals(
        "{\"node\":\"a\",\"group\":\"web\"}",
        JsonBuilder.of("node", "a")
            .withMembersOf(new OperatorCommand.Clear("web", "b"))
            .toString());
  }
}

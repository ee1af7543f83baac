package dev.handoff.commands.init;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.handoff.commands.account.CloudResource;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrompterTest {

  @Test
  void choicesAreListedByName() {
    List<CloudResource> instances =
        List.of(
            new CloudResource("i-1", List.of("lb2", "10.0.1.12"), ""),
            new CloudResource("i-2", List.of("lb1", "10.0.1.11"), ""));

    assertEquals(
        "\n  lb1, 10.0.1.11 (i-2)\n  lb2, 10.0.1.12 (i-1)", Prompter.formatChoices(instances));
  }
}

package dev.handoff.tools.acceptance.terraform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lines as Terraform 1.11 writes them. */
final class TerraformLogTest {

  @TempDir private Path folder = Path.of("");

  private static String event(String type, String address, String action) {
    return """
    {"@level":"info","@message":"…","type":"%s","hook":{"resource":{"addr":"%s"},"action":"%s"}}
    """
        .formatted(type, address, action);
  }

  private TerraformLog log(String text) throws IOException {
    return new TerraformLog(Files.writeString(folder.resolve("log"), text));
  }

  @Test
  void findsUnfinishedCreations() throws IOException {
    TerraformLog log =
        log(
            "Initializing the backend...\n"
                + event("apply_start", "aws_vpc.this", "create")
                + event("apply_start", "aws_eip.this", "create")
                + event("apply_start", "aws_sqs_queue.alerts", "create")
                + event("apply_complete", "aws_vpc.this", "create")
                + event("apply_errored", "aws_eip.this", "create")
                + "{\"@level\":\"info\",\"@mess");

    assertEquals(Set.of("aws_sqs_queue.alerts"), log.unfinished(false));
  }

  @Test
  void aRemovalLeavesNothingUnrecorded() throws IOException {
    assertEquals(Set.of(), log(event("apply_start", "aws_vpc.this", "delete")).unfinished(false));
  }

  @Test
  void readsErrorsFromOffset() throws IOException {
    String former = "{\"@level\":\"error\",\"@message\":\"Error: former\"}\n";
    String latter = "{\"@level\":\"error\",\"@message\":\"Error: latter\"}\n";

    assertEquals("Error: latter", log(former + latter).errors(former.length()));
  }

  @Test
  void anErrorHasTheFirstParagraphOfItsDetails() throws IOException {
    String error =
        """
        {"@level": "error", "@message": "Error: Invalid value for variable", "type": "diagnostic",
         "diagnostic": {"detail": "Every element is an e-mail address.\\n\\nThis was checked"}}
        """
            .replace("\n ", " ");

    assertEquals(
        "Error: Invalid value for variable Every element is an e-mail address.",
        log(error).errors(0));
  }

  @Test
  void anErrorInPlainTextIsReadWithItsFirstParagraph() throws IOException {
    String printed =
        """
        Initializing the backend...

        Error: Failed to query available provider packages

        Could not retrieve the list of available versions for provider hashicorp/aws:
        no such host

        To see which modules are currently depending on hashicorp/aws, run:
            terraform providers
        """;

    assertEquals(
        "Error: Failed to query available provider packages Could not retrieve the list of"
            + " available versions for provider hashicorp/aws: no such host",
        log(printed).errors(0));
  }

  @Test
  void missingLogIsEmpty() {
    TerraformLog log = new TerraformLog(folder.resolve("missing"));

    assertTrue(log.unfinished(false).isEmpty());
    assertEquals("getting ready", log.progress());
  }
}

package dev.handoff.oci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.oracle.bmc.functions.requests.InvokeFunctionRequest;
import com.oracle.bmc.model.BmcException;
import com.oracle.bmc.util.StreamUtils;
import dev.handoff.oci.client.OciClients;
import dev.handoff.oci.local.LocalInstallation;
import dev.handoff.testing.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Any process on a node has the node's credentials. Tests them against the function's real image,
 * called as Oracle Cloud calls it.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@Slow
class NodesCommandIT {

  private static final String CLUSTER = "web";
  private static final String MAINTENANCE =
      """
      {"operator": {"cluster": "web", "by": "ocid1.user.oc1..ann",
                    "command": {"type": "maintenance", "on": true}}}\
      """;

  @TempDir Path directory;

  private LocalInstallation site;
  private OciClients node;

  @BeforeEach
  void install() throws IOException {
    Path image = Path.of(System.getProperty("handoff.image"));
    site = new LocalInstallation(CLUSTER, List.of("node1", "node2"), image, directory);
    node = site.clientsOf("node1");
    String answer = site.apply(0);
    assertTrue(answer.contains("\"done\""), answer);
  }

  @AfterEach
  void takeDown() {
    node.close();
    site.close();
  }

  @Test
  void aCommandWithTheCredentialsOfANodeIsRefusedAndChangesNothing() throws IOException {
    String before = record();

    String answer = invoke(site.function);

    assertTrue(answer.startsWith("{\"type\":\"refused\""), answer);
    assertEquals(before, record());
    assertTrue(site.logs().contains("\"refused-call\""), site::logs);
  }

  @Test
  void aNodeMayNotInvokeTheFunctionThatAcceptsCommands() {
    String before = record();

    BmcException refused = assertThrows(BmcException.class, () -> invoke(site.operators));

    assertEquals(404, refused.getStatusCode());
    assertEquals(before, record());
  }

  private String invoke(String function) throws IOException {
    InvokeFunctionRequest request =
        InvokeFunctionRequest.builder()
            .functionId(function)
            .invokeFunctionBody(
                StreamUtils.createByteArrayInputStream(
                    MAINTENANCE.getBytes(StandardCharsets.UTF_8)))
            .build();
    return new String(
        node.functions(site.oci.endpoint().toString())
            .invokeFunction(request)
            .getInputStream()
            .readAllBytes(),
        StandardCharsets.UTF_8);
  }

  private String record() {
    return site.storage.text(LocalInstallation.NAME, "clusters/web/record").orElseThrow();
  }
}

package dev.handoff.installation.terraform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.aws.ec2.ExistingInstances;
import dev.handoff.aws.local.DynamoDbLocalServer;
import dev.handoff.aws.local.LocalFunction;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.init.InitCommand;
import dev.handoff.init.account.Ec2Inventory;
import dev.handoff.installation.Infra;
import dev.handoff.installation.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import picocli.CommandLine;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.TagDescription;

/** Applies the output of {@code handoff init} with the real Terraform to instances on moto. */
@Requires({Tool.TERRAFORM, Tool.MOTO})
@Execution(ExecutionMode.CONCURRENT)
class InitIT {

  @TempDir Path folder;

  @Test
  void terraformPreparesExistingInstances() throws Exception {
    try (ExistingInstances account = new ExistingInstances(Region.EU_CENTRAL_1)) {
      URI server = account.endpoint;
      iam(server, "CreateRole&RoleName=proxy-role&AssumeRolePolicyDocument=%7B%7D");
      iam(server, "CreateInstanceProfile&InstanceProfileName=proxy");
      iam(server, "AddRoleToInstanceProfile&InstanceProfileName=proxy&RoleName=proxy-role");
      NodeSpec withRole =
          account.launch("old1", r -> r.iamInstanceProfile(profile -> profile.name("proxy")));
      NodeSpec without = account.launch("old2");
      String ip = account.elasticIp(withRole).allocationId();
      Path project = init(server);
      try (Terraform terraform = Terraform.onAws(server, project)) {
        terraform.apply();

        assertEquals(
            Set.of(ip, "" + withRole.networkInterface(), "" + without.networkInterface()),
            tagged(account));
        assertTrue(
            iam(server, "ListAttachedRolePolicies&RoleName=proxy-role")
                .contains("handoff-shop-node"));
        assertEquals(
            2,
            terraform.state().stream().filter(name -> name.contains("sg_attachment.link")).count());
        String todo = terraform.run("output", "todo").output();
        assertTrue(
            todo.contains("" + without.instance()) && !todo.contains("" + withRole.instance()),
            todo);
        String spec =
            Files.readString(project.resolve("cluster.yaml")) + terraform.output("alerts");
        assertEquals(
            "arn:aws:sns:eu-central-1:123456789012:handoff-shop-alerts",
            assertInstanceOf(SpecResult.Valid.class, SpecReader.read("spec", spec)).spec().topic());
        assertTrue(
            beaconFile(terraform.output("node_setup"), "old2").contains("\"node\": \"old2\""));
        assertEquals("", terraform.run("fmt", "-check", "-diff").output());
      }
    }
  }

  private Path init(URI server) throws IOException {
    Path project = folder.resolve("shop");
    Path home = folder.resolve("home");
    Infra.copy(home.resolve("infra"));
    Files.copy(
        LocalFunction.artifact(),
        Files.createDirectories(home.resolve("functions/aws/target"))
            .resolve("handoff-aws-lambda.zip"));
    InitCommand init =
        new InitCommand(
            (_, _, _) -> new Ec2Inventory(Region.EU_CENTRAL_1, server, DynamoDbLocalServer.TEST),
            home,
            Optional::empty);
    int code =
        new CommandLine(init)
            .setOut(new PrintWriter(new StringWriter()))
            .execute(
                "--cloud=aws",
                "--cluster=shop",
                "--node=old1,old2",
                "--address=elastic-ip",
                "--service=haproxy",
                "--output=" + project);
    assertEquals(0, code);
    // The oldest supported provider does not know java25.
    Files.writeString(
        project.resolve("override.tf"), "module \"handoff\" {\n  runtime = \"java21\"\n}\n");
    return project;
  }

  /** Runs the script with a local folder for /etc/handoff, and without systemctl. */
  private String beaconFile(String script, String node) throws IOException {
    Files.writeString(
        folder.resolve("setup"), script.replace("/etc/handoff", "etc").replace("systemctl", ":"));
    Program.shell("cat setup | sh -s " + node).output(folder);
    return Files.readString(folder.resolve("etc/beacon.yaml"));
  }

  private static Set<String> tagged(ExistingInstances account) {
    return account
        .ec2
        .describeTags(r -> r.filters(Filter.builder().name("value").values("handoff-shop").build()))
        .tags()
        .stream()
        .map(TagDescription::resourceId)
        .filter(id -> id.matches("(i|eni|eipalloc)-.*"))
        .collect(Collectors.toSet());
  }

  /** Calls IAM. Moto takes the service from the credential scope and checks no signature. */
  private static String iam(URI server, String action) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(server)
            .header(
                "Authorization",
                "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/iam/aws4_request")
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString("Version=2010-05-08&Action=" + action))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
      assertEquals(200, response.statusCode(), response::body);
      return response.body();
    }
  }
}

package dev.handoff.installation.sam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.installation.Policies;
import dev.handoff.testing.Program;
import dev.handoff.testing.Requires;
import dev.handoff.testing.Tool;
import dev.handoff.testing.aws.MotoServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the template with AWS's tools and a local AWS API server. */
@Requires(Tool.SAM_TRANSLATOR)
class StackTest {

  /**
   * Resource types that {@code moto_server}'s CloudFormation lacks. Also listed in
   * internals/testing.md.
   */
  private static final Set<String> UNKNOWN_TO_MOTO =
      Set.of(
          "AWS::CloudWatch::Alarm",
          "AWS::Lambda::Alias",
          "AWS::Lambda::EventInvokeConfig",
          "AWS::Logs::MetricFilter",
          "AWS::SNS::Subscription",
          "AWS::SNS::TopicPolicy",
          "AWS::Scheduler::Schedule");

  private static final Map<String, String> SOMEBODY =
      Map.of(
          "AWS_ACCESS_KEY_ID", "test",
          "AWS_SECRET_ACCESS_KEY", "test",
          "AWS_DEFAULT_REGION", "eu-central-1",
          "AWS_EC2_METADATA_DISABLED", "true");

  private static String transformed = "";

  @TempDir Path folder;

  @BeforeAll
  static void transform(@TempDir Path empty) {
    Path script = Policies.root().resolve("testing/system/src/test/python/transform.py");
    transformed =
        Program.of(Tool.SAM_TRANSLATOR, script.toString(), Template.FILE.toString())
            .with(SOMEBODY)
            .output(empty);
  }

  @Test
  @Requires(Tool.CFN_LINT)
  void cfnLintFindsNothingInTheTemplate() {
    Program lint = Program.of(Tool.CFN_LINT, "--", Template.FILE.toString());

    assertEquals(new Program.Result(0, ""), lint.run(folder));
  }

  @Test
  @Requires(Tool.CFN_LINT)
  void cfnLintAcceptsTheTransformedTemplate() throws IOException {
    Program lint = Program.of(Tool.CFN_LINT, "--", "plain.json");
    Files.writeString(folder.resolve("plain.json"), plain().toString());

    assertEquals(new Program.Result(0, ""), lint.run(folder));
  }

  /**
   * SAM names a version after the function's properties as they are written, not after the values
   * of parameters. CloudFormation replaces a version, and so publishes, when its description
   * changes.
   */
  @Test
  void everyParameterOfTheFunctionPublishesAVersionWhenItChanges() {
    JsonObject resources = plain().getAsJsonObject("Resources");
    JsonObject function =
        resources.getAsJsonObject("Controller").getAsJsonObject("Properties").deepCopy();
    String description =
        resources.entrySet().stream()
            .map(resource -> resource.getValue().getAsJsonObject())
            .filter(resource -> resource.get("Type").getAsString().equals("AWS::Lambda::Version"))
            .map(version -> version.getAsJsonObject("Properties").get("Description").toString())
            .findFirst()
            .orElseThrow();

    Set<String> parameters = new TreeSet<>();
    for (String versioned : new String[] {"Environment", "MemorySize", "KmsKeyArn"}) {
      Pattern.compile("\"Ref\":\"(\\w+)\"")
          .matcher(function.get(versioned).toString())
          .results()
          .forEach(found -> parameters.add(found.group(1)));
    }

    assertEquals(
        Set.of("ClusterMetrics", "MemoryMegabytes", "Name", "OperationsKmsKeyArn"), parameters);
    for (String parameter : parameters) {
      assertTrue(description.contains("${" + parameter + "}"), description);
    }
  }

  @Test
  void theAlarmAboutSilenceIsCreatedAfterTheSchedule() {
    JsonObject resources = plain().getAsJsonObject("Resources");
    String before = resources.getAsJsonObject("ControllerSilent").get("DependsOn").getAsString();

    assertEquals(
        "AWS::Scheduler::Schedule", resources.getAsJsonObject(before).get("Type").getAsString());
  }

  @Test
  @Requires({Tool.MOTO, Tool.AWS_CLI})
  void aLocalServerCreatesAndDeletesTheStack() throws IOException {
    URI server = MotoServer.shared().endpoint();
    JsonObject plain = plain();
    Set<String> known = withoutWhatMotoCannot(plain);
    Files.writeString(folder.resolve("plain.json"), textFor(plain));
    upload(server);
    // Other classes share the server, and may have left their tables.
    String tables = aws(server, "dynamodb list-tables --query TableNames").run();

    aws(
            server,
            "cloudformation create-stack --stack-name handoff --template-body file://plain.json")
        .and("--capabilities CAPABILITY_NAMED_IAM")
        .run();

    assertEquals(known, created(server));
    JsonObject deployment = JsonParser.parseString(output(server, "Deployment")).getAsJsonObject();
    assertEquals("handoff", deployment.get("tables").getAsString());
    aws(server, "cloudformation delete-stack --stack-name handoff").run();
    assertEquals(tables, aws(server, "dynamodb list-tables --query TableNames").run());
  }

  private static JsonObject plain() {
    return JsonParser.parseString(transformed).getAsJsonObject();
  }

  private static Set<String> withoutWhatMotoCannot(JsonObject template) {
    JsonObject resources = template.getAsJsonObject("Resources");
    for (String name : Set.copyOf(resources.keySet())) {
      JsonObject resource = resources.getAsJsonObject(name);
      boolean conditional = resource.has("Condition"); // All options are off.
      if (conditional || UNKNOWN_TO_MOTO.contains(resource.get("Type").getAsString())) {
        resources.remove(name);
      }
    }
    template
        .getAsJsonObject("Outputs")
        .entrySet()
        .removeIf(output -> output.getValue().getAsJsonObject().has("Condition"));
    return new TreeSet<>(resources.keySet());
  }

  /**
   * Works around two server limits: the alias for the event source does not exist, and lists keep
   * entries that have no value.
   */
  private static String textFor(JsonObject template) {
    return Template.chosen(template, false)
        .toString()
        .replace("{\"Ref\":\"ControllerAliaslive\"}", "{\"Ref\":\"Controller\"}")
        .replace("${ControllerAliaslive}", "${Controller.Arn}");
  }

  /** Any zip will do: this server runs no code. */
  private void upload(URI server) throws IOException {
    try (ZipOutputStream zip =
        new ZipOutputStream(Files.newOutputStream(folder.resolve("function.zip")))) {
      zip.putNextEntry(new ZipEntry("empty"));
    }
    aws(server, "s3api create-bucket --bucket artifacts")
        .and("--create-bucket-configuration LocationConstraint=eu-central-1")
        .run();
    aws(server, "s3api put-object --bucket artifacts --key handoff-aws-lambda.zip")
        .and("--body function.zip")
        .run();
  }

  private Set<String> created(URI server) {
    String names =
        aws(server, "cloudformation describe-stack-resources --stack-name handoff")
            .and("--query StackResources[].LogicalResourceId")
            .run();
    return StreamSupport.stream(JsonParser.parseString(names).getAsJsonArray().spliterator(), false)
        .filter(JsonElement::isJsonPrimitive) // the server adds an entry without a name
        .map(JsonElement::getAsString)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private String output(URI server, String name) {
    String value =
        aws(server, "cloudformation describe-stacks --stack-name handoff")
            .and("--query Stacks[0].Outputs[?OutputKey=='" + name + "'].OutputValue|[0]")
            .run();
    assertTrue(value.length() > 2, value);
    return JsonParser.parseString(value).getAsString();
  }

  private Call aws(URI server, String words) {
    return new Call(folder, new ArrayList<>(List.of("--endpoint-url", server.toString())))
        .and(words);
  }

  private record Call(Path folder, List<String> words) {

    Call and(String more) {
      words.addAll(List.of(more.split(" ")));
      return this;
    }

    String run() {
      return Program.of(Tool.AWS_CLI, words.toArray(String[]::new)).with(SOMEBODY).output(folder);
    }
  }
}

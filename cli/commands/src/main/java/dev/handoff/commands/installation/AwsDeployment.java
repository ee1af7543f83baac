package dev.handoff.commands.installation;

import static dev.handoff.commands.installation.DeploymentJson.requireString;

import com.google.gson.JsonObject;
import dev.handoff.ui.CloudName;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The AWS resources of an installation, as listed in the output {@code Deployment} (SAM) or {@code
 * deployment} (Terraform).
 *
 * @param account the 12-digit ID of the account that owns the nodes
 * @param tables the name prefix of the two DynamoDB tables
 * @param function the ARN of the controller function's alias
 * @param topic the ARN of the alert topic, or an empty string if there is no topic
 */
public record AwsDeployment(
    String region, String account, String tables, String function, String topic)
    implements Deployment {

  private static final Pattern FUNCTION_ARN =
      Pattern.compile("arn:[a-z-]+:lambda:([a-z0-9-]+):([0-9]{12}):function:([\\w-]+)(:[\\w$-]+)?");

  static final String EXPECTED_FORMAT =
      "a deployment is a JSON object with region, account, tables, function and topic, as the"
          + " installation's output has it; or what 'terraform output -json' prints";

  /**
   * Parses a deployment object or the output of {@code terraform output -json}.
   *
   * @throws MalformedDeploymentException if the text has neither format, or a field is missing or
   *     invalid
   */
  public static AwsDeployment parse(String json) throws MalformedDeploymentException {
    return fromJson(DeploymentJson.extractObject(json));
  }

  static AwsDeployment fromJson(JsonObject object) throws MalformedDeploymentException {
    AwsDeployment deployment =
        new AwsDeployment(
            requireString(object, "region", EXPECTED_FORMAT),
            requireString(object, "account", EXPECTED_FORMAT),
            requireString(object, "tables", EXPECTED_FORMAT),
            requireString(object, "function", EXPECTED_FORMAT),
            object.has("topic") ? requireString(object, "topic", EXPECTED_FORMAT) : "");
    deployment.requireValidFields();
    return deployment;
  }

  private void requireValidFields() throws MalformedDeploymentException {
    if (!account.matches("[0-9]{12}")) {
      throw new MalformedDeploymentException(
          "'account' is '" + account + "'; it must be the account's 12 digits");
    }
    if (!region.matches("[a-z0-9-]+")) {
      throw new MalformedDeploymentException(
          "'region' is '" + region + "'; it must be a region such as eu-central-1");
    }
    if (!tables.matches("[A-Za-z0-9_.-]+")) {
      throw new MalformedDeploymentException(
          "'tables' is '" + tables + "'; it must be the prefix of two tables");
    }
    Matcher arn = FUNCTION_ARN.matcher(function);
    if (!arn.matches()) {
      throw new MalformedDeploymentException(
          "'function' is '" + function + "'; it must be the ARN of the function's alias");
    }
    if (!arn.group(1).equals(region) || !arn.group(2).equals(account)) {
      throw new MalformedDeploymentException(
          "'function' is in %s of account %s, and the deployment in %s of account %s"
              .formatted(arn.group(1), arn.group(2), region, account));
    }
  }

  @Override
  public String name() {
    return tables;
  }

  @Override
  public CloudName cloud() {
    return CloudName.aws;
  }

  @Override
  public String describeLocation() {
    return "installation %s in %s, account %s".formatted(tables, region, account);
  }

  /** Returns the function name without the alias. */
  public String functionName() {
    return functionArnPart(3);
  }

  /**
   * Returns the alias or version in the function's ARN, or an empty string if the ARN has neither.
   */
  public String qualifier() {
    String qualifier = functionArnPart(4);
    return qualifier.isEmpty() ? "" : qualifier.substring(1);
  }

  private String functionArnPart(int regexGroup) {
    Matcher arn = FUNCTION_ARN.matcher(function);
    String part = arn.matches() ? arn.group(regexGroup) : "";
    return part == null ? "" : part;
  }
}

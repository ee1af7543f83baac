package dev.handoff.commands.installation;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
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
public record Deployment(
    String region, String account, String tables, String function, String topic) {

  private static final Pattern FUNCTION_ARN =
      Pattern.compile("arn:[a-z-]+:lambda:([a-z0-9-]+):([0-9]{12}):function:([\\w-]+)(:[\\w$-]+)?");

  private static final String EXPECTED_FORMAT =
      "a deployment is a JSON object with region, account, tables, function and topic, as the"
          + " installation's output has it; or what 'terraform output -json' prints";

  /** The deployment is invalid. The message gives the reason. */
  public static final class MalformedDeploymentException extends Exception {
    MalformedDeploymentException(String message) {
      super(message);
    }
  }

  /**
   * Parses a deployment object or the output of {@code terraform output -json}.
   *
   * @throws MalformedDeploymentException if the text has neither format, or a field is missing or
   *     invalid
   */
  public static Deployment parse(String json) throws MalformedDeploymentException {
    return fromJson(extractDeploymentObject(json));
  }

  /**
   * Returns the deployment's JSON object. The text may be the object itself, or the output of
   * {@code terraform output -json} that contains it.
   *
   * @throws MalformedDeploymentException if the text has neither format
   */
  static JsonObject extractDeploymentObject(String json) throws MalformedDeploymentException {
    JsonObject object = parseJsonObject(json);
    if (object.get("deployment") instanceof JsonObject output && output.has("value")) {
      JsonElement value = output.get("value");
      return parseJsonObject(value.isJsonPrimitive() ? value.getAsString() : value.toString());
    }
    return object;
  }

  static Deployment fromJson(JsonObject object) throws MalformedDeploymentException {
    Deployment deployment =
        new Deployment(
            requireString(object, "region", EXPECTED_FORMAT),
            requireString(object, "account", EXPECTED_FORMAT),
            requireString(object, "tables", EXPECTED_FORMAT),
            requireString(object, "function", EXPECTED_FORMAT),
            object.has("topic") ? requireString(object, "topic", EXPECTED_FORMAT) : "");
    deployment.requireValidFields();
    return deployment;
  }

  private static JsonObject parseJsonObject(String json) throws MalformedDeploymentException {
    try {
      if (JsonParser.parseString(json) instanceof JsonObject object) {
        return object;
      }
    } catch (JsonParseException e) {
      throw new MalformedDeploymentException(
          "not JSON: " + e.getMessage() + "; " + EXPECTED_FORMAT);
    }
    throw new MalformedDeploymentException("not a JSON object; " + EXPECTED_FORMAT);
  }

  /**
   * Returns the value of a required string field of a JSON object.
   *
   * @param expectedFormat a description of the valid format, for the error message
   * @throws MalformedDeploymentException if the field is missing or not a string
   */
  static String requireString(JsonObject object, String fieldName, String expectedFormat)
      throws MalformedDeploymentException {
    JsonElement value = object.get(fieldName);
    if (value == null || !value.isJsonPrimitive() || value.getAsString().isBlank()) {
      throw new MalformedDeploymentException(
          "'" + fieldName + "' is missing or not a string; " + expectedFormat);
    }
    return value.getAsString();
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

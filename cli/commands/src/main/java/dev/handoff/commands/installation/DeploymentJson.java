package dev.handoff.commands.installation;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import org.jspecify.annotations.Nullable;

/** Reads the JSON text of a deployment, on either cloud. */
final class DeploymentJson {

  private DeploymentJson() {}

  /**
   * Returns the deployment's JSON object. The text may be the object itself, or the output of
   * {@code terraform output -json} that contains it.
   *
   * @throws MalformedDeploymentException if the text has neither format
   */
  static JsonObject extractObject(String json) throws MalformedDeploymentException {
    JsonObject object = parseJsonObject(json);
    if (object.get("deployment") instanceof JsonObject output && output.has("value")) {
      JsonElement value = output.get("value");
      return parseJsonObject(value.isJsonPrimitive() ? value.getAsString() : value.toString());
    }
    return object;
  }

  private static JsonObject parseJsonObject(String json) throws MalformedDeploymentException {
    try {
      if (JsonParser.parseString(json) instanceof JsonObject object) {
        return object;
      }
    } catch (JsonParseException e) {
      throw new MalformedDeploymentException(
          "not JSON: " + e.getMessage() + "; " + AwsDeployment.EXPECTED_FORMAT);
    }
    throw new MalformedDeploymentException("not a JSON object; " + AwsDeployment.EXPECTED_FORMAT);
  }

  /**
   * Returns the value of a required string field of a JSON object.
   *
   * @param expectedFormat a description of the valid format, for the error message
   * @throws MalformedDeploymentException if the field is missing or not a string
   */
  static String requireString(JsonObject object, String fieldName, String expectedFormat)
      throws MalformedDeploymentException {
    String value = findString(object, fieldName);
    if (value == null) {
      throw new MalformedDeploymentException(
          "'" + fieldName + "' is missing or not a string; " + expectedFormat);
    }
    return value;
  }

  /** Returns the value of a field, or null if it is missing, blank or not a string. */
  static @Nullable String findString(JsonObject object, String fieldName) {
    return object.get(fieldName) instanceof JsonPrimitive value && !value.getAsString().isBlank()
        ? value.getAsString()
        : null;
  }
}

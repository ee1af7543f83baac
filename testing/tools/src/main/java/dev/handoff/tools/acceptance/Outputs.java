package dev.handoff.tools.acceptance;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.handoff.commands.installation.MalformedDeploymentException;
import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The outputs of an acceptance module, as {@code terraform output -json} prints them. */
public final class Outputs {

  private final Path file;
  private final JsonObject outputs;

  private Outputs(Path file, JsonObject outputs) {
    this.file = file;
    this.outputs = outputs;
  }

  /** Parses the output {@code deployment}. */
  @FunctionalInterface
  public interface DeploymentParser<T> {
    /**
     * Returns what the text says.
     *
     * @throws MalformedDeploymentException if the text is not a deployment
     */
    T parse(String json) throws MalformedDeploymentException;
  }

  /**
   * Reads a file.
   *
   * @throws InvalidInputException if the file cannot be read, or is not a JSON object
   */
  public static Outputs read(Path file) throws InvalidInputException {
    try {
      if (JsonParser.parseString(Files.readString(file)) instanceof JsonObject outputs) {
        return new Outputs(file, outputs);
      }
      throw invalid(file, "it is not a JSON object");
    } catch (JsonParseException | CharacterCodingException _) {
      throw invalid(file, "it is not JSON in UTF-8");
    } catch (NoSuchFileException _) {
      throw invalid(file, "there is no such file");
    } catch (IOException e) {
      throw invalid(file, "it cannot be read (" + e + ")");
    }
  }

  /**
   * Returns the output {@code deployment}.
   *
   * @throws InvalidInputException if that output is missing, or the parser refuses it
   */
  public <T> T deployment(DeploymentParser<T> parser) throws InvalidInputException {
    try {
      return parser.parse(value("deployment").toString());
    } catch (MalformedDeploymentException e) {
      throw invalid(file, "the output 'deployment' is invalid (" + e.getMessage() + ")");
    }
  }

  /**
   * Returns the cluster's spec.
   *
   * @throws InvalidInputException if the output {@code spec} is missing or invalid
   */
  public ClusterSpec spec() throws InvalidInputException {
    if (SpecReader.read("spec", text("spec")) instanceof SpecResult.Valid valid) {
      return valid.spec();
    }
    throw invalid(file, "the output 'spec' is not a valid spec");
  }

  /**
   * Returns a string output.
   *
   * @throws InvalidInputException if the output is missing or not a string
   */
  public String text(String name) throws InvalidInputException {
    if (value(name) instanceof JsonPrimitive text && text.isString()) {
      return text.getAsString();
    }
    throw invalid(file, "the output '" + name + "' is not a string");
  }

  /**
   * Returns the public address of the service.
   *
   * @throws InvalidInputException if the output {@code public_ip} is missing or not an address
   */
  public String publicIp() throws InvalidInputException {
    String address = text("public_ip");
    if (!address.matches("\\d{1,3}(\\.\\d{1,3}){3}")) {
      throw invalid(file, "the output 'public_ip' is not an IPv4 address");
    }
    return address;
  }

  /**
   * Returns one entry of an output that is a map of URLs.
   *
   * @throws InvalidInputException if the output or the entry is missing, or is not such a URL
   */
  public URI url(String name, String key) throws InvalidInputException {
    try {
      if (value(name) instanceof JsonObject urls
          && urls.get(key) instanceof JsonPrimitive url
          && url.getAsString().startsWith("https://")) {
        return new URI(url.getAsString());
      }
    } catch (URISyntaxException _) {
      // The message below leaves out the URL, which is a secret.
    }
    throw invalid(file, "the output '%s' has no URL for %s".formatted(name, key));
  }

  /**
   * Checks that the installation exists only for this test.
   *
   * @throws InvalidInputException if the name is not one that the acceptance modules allow
   */
  public void requireDisposable(String installation) throws InvalidInputException {
    // Someone passes the outputs of production. The test would stop its nodes and its controller.
    if (!installation.startsWith("acceptance-")) {
      throw invalid(file, "the installation '" + installation + "' is not one for this test");
    }
  }

  private JsonElement value(String name) throws InvalidInputException {
    if (outputs.get(name) instanceof JsonObject output && output.has("value")) {
      return output.get("value");
    }
    throw invalid(file, "the output '" + name + "' is missing");
  }

  private static InvalidInputException invalid(Path file, String problem) {
    return new InvalidInputException(
        "%s: %s. Apply a module in infra/terraform/acceptance, and save what 'terraform output -json' prints there."
            .formatted(file, problem));
  }
}

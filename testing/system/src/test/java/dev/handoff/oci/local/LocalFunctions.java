package dev.handoff.oci.local;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.json.Json;
import dev.handoff.testing.oci.FnPlatform;
import dev.handoff.testing.oci.Functions;
import dev.handoff.testing.oci.LocalOci;
import dev.handoff.testing.oci.Principal;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The two functions of an installation, both in containers of the same image: one for events, one
 * for commands.
 */
final class LocalFunctions implements AutoCloseable {

  private final Map<String, String> configuration;
  private final FnPlatform events;
  private final FnPlatform commands;
  private final String controller;
  private final String operators;

  /**
   * Creates both functions without starting them.
   *
   * @param functions the service that they are registered with
   * @param endpoint of all services
   * @param caller signs their calls, in the place of the platform's token
   * @param image folder with the jars
   * @param directory for what the containers write
   */
  LocalFunctions(Functions functions, URI endpoint, Principal caller, Path image, Path directory)
      throws IOException {
    Path key = Files.writeString(directory.resolve("function.pem"), caller.privateKey());
    configuration =
        Map.ofEntries(
            Map.entry("HANDOFF_ACCEPTS", "events"),
            Map.entry("HANDOFF_NAME", LocalInstallation.NAME),
            Map.entry("HANDOFF_COMPARTMENT", LocalOci.COMPARTMENT),
            Map.entry("HANDOFF_REGION", LocalOci.REGION),
            Map.entry("HANDOFF_NAMESPACE", LocalOci.NAMESPACE),
            Map.entry("HANDOFF_STREAM_ENDPOINT", endpoint.toString()),
            Map.entry("HANDOFF_OCI_ENDPOINT", endpoint.toString()),
            Map.entry("HANDOFF_AUTH", "api-key"),
            Map.entry("HANDOFF_TENANCY", Principal.TENANCY),
            Map.entry("HANDOFF_USER", caller.ocid()),
            Map.entry("HANDOFF_FINGERPRINT", caller.fingerprint()),
            Map.entry("HANDOFF_KEY_FILE", key.toString()));
    Map<String, String> other = new HashMap<>(configuration);
    other.put("HANDOFF_ACCEPTS", "commands");
    // One container can move an address while another handles a beat.
    events = new FnPlatform(image, directory.resolve("events"), configuration, 2);
    commands = new FnPlatform(image, directory.resolve("commands"), other, 1);
    String application = functions.application(LocalInstallation.NAME, endpoint.toString());
    controller = functions.function(application, LocalInstallation.NAME, events::call);
    operators =
        functions.function(application, LocalInstallation.NAME + "-operators", commands::call);
  }

  /** Returns the event function's configuration. */
  Map<String, String> configuration() {
    return configuration;
  }

  /** OCID of the function for events. */
  String controller() {
    return controller;
  }

  /** OCID of the function for commands. */
  String operators() {
    return operators;
  }

  /** Gives a command as the command line does, and returns the answer. */
  String operate(String cluster, OperatorCommand command) {
    JsonObject operator = new JsonObject();
    operator.addProperty("cluster", cluster);
    operator.addProperty("by", "ocid1.user.oc1..ann");
    operator.add("command", JsonParser.parseString(Json.write(command, OperatorCommand.class)));
    JsonObject event = new JsonObject();
    event.add("operator", operator);
    byte[] reply = commands.call(event.toString().getBytes(StandardCharsets.UTF_8));
    return new String(reply, StandardCharsets.UTF_8);
  }

  /** Makes a beacon's periodic call. */
  void tick(String cluster) {
    events.call(
        "{\"tick\": {\"cluster\": \"%s\"}}".formatted(cluster).getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the logs of both functions. */
  String output() throws IOException {
    return events.output() + commands.output();
  }

  @Override
  public void close() {
    events.close();
    commands.close();
  }
}

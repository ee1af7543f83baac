package dev.handoff.installation.oci;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The operations of Oracle's services, read from the classes of Oracle's Java SDK. These are
 * generated from the services' own models, which Oracle does not publish: a method of a client
 * appends each part of the path, each query parameter and each header by its name.
 */
final class ServiceModel {

  private static final String CALL = "com/oracle/bmc/http/internal/ClientCall";
  private static final String METHOD = "com/oracle/bmc/http/client/Method";

  private static final List<String> CLIENTS =
      List.of(
          "core/VirtualNetworkClient",
          "core/ComputeClient",
          "functions/FunctionsInvokeClient",
          "functions/FunctionsManagementClient",
          "monitoring/MonitoringClient",
          "objectstorage/ObjectStorageClient",
          "ons/NotificationControlPlaneClient",
          "ons/NotificationDataPlaneClient",
          "streaming/StreamClient",
          "streaming/StreamAdminClient");

  private final List<ApiOperation> operations = new ArrayList<>();

  /** Reads all clients that this project uses, and those beside them. */
  ServiceModel() {
    for (String client : CLIENTS) {
      for (MethodModel method : parse("com/oracle/bmc/" + client).methods()) {
        read(method).ifPresent(operations::add);
      }
    }
  }

  /** Finds the operation of a request; of several that fit the one with the fewest parameters. */
  Optional<ApiOperation> find(String method, String path) {
    List<String> parts = Arrays.asList(path.split("/", -1));
    return operations.stream()
        .filter(operation -> operation.method().equals(method) && operation.fits(parts))
        .min(Comparator.comparingInt(operation -> Collections.frequency(operation.path(), "*")));
  }

  /** Whether there is an operation of this name. */
  boolean has(String name) {
    return operations.stream().anyMatch(operation -> operation.name().equals(name));
  }

  /** A class of the SDK, by its name with slashes. */
  static ClassModel parse(String name) {
    try (InputStream file = ServiceModel.class.getResourceAsStream("/" + name + ".class")) {
      if (file == null) {
        throw new IllegalStateException("the SDK has no " + name);
      }
      return ClassFile.of().parse(file.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Empty if the method makes no call. */
  private static Optional<ApiOperation> read(MethodModel method) {
    Reading reading = new Reading();
    method.code().ifPresent(code -> code.forEach(reading::next));
    if (reading.name.isEmpty()) {
      return Optional.empty();
    }
    String request = method.methodTypeSymbol().parameterType(0).descriptorString();
    return Optional.of(
        new ApiOperation(
            reading.name,
            reading.method,
            reading.path,
            reading.query,
            reading.headers,
            reading.hasBody ? request.substring(1, request.length() - 1) : ""));
  }

  /** The request details collected from the instructions so far. */
  private static final class Reading {
    private final List<String> constants = new ArrayList<>();
    private final List<String> path = new ArrayList<>();
    private final TreeSet<String> query = new TreeSet<>();
    private final TreeSet<String> headers = new TreeSet<>();
    private String name = "";
    private String method = "";
    private boolean hasBody;

    void next(CodeElement element) {
      switch (element) {
        case ConstantInstruction constant when constant.constantValue() instanceof String text ->
            constants.add(text);
        case FieldInstruction field when field.owner().asInternalName().equals(METHOD) ->
            method = field.name().stringValue();
        case InvokeInstruction call when call.owner().asInternalName().equals(CALL) -> {
          called(call.name().stringValue());
          constants.clear();
        }
        default -> {
          // Not relevant to the request.
        }
      }
    }

    private void called(String what) {
      switch (what) {
        case "serviceDetails" -> name = constants.get(1);
        case "basePath" ->
            path.addAll(List.of(constants.getFirst().replaceAll("/$", "").split("/")));
        // A non-constant value is a request field.
        case "appendPathParam" -> path.add(constants.isEmpty() ? "*" : constants.getFirst());
        case "appendQueryParam", "appendEnumQueryParam", "appendListQueryParam" ->
            query.add(constants.getFirst());
        case "appendHeader", "appendEnumHeader" ->
            headers.add(constants.getFirst().toLowerCase(Locale.ROOT));
        case "hasBody" -> hasBody = true;
        default -> {
          // Concerns the response.
        }
      }
    }
  }
}

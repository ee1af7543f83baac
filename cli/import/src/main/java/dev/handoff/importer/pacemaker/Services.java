package dev.handoff.importer.pacemaker;

import dev.handoff.config.Formats;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Secrets;
import dev.handoff.events.text.Secrets.Verdict;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportedPrograms;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.draft.TargetCloud;
import dev.handoff.importer.model.Agent;
import dev.handoff.importer.model.Entry.Operation;
import dev.handoff.importer.model.Entry.Primitive;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts Pacemaker resources that run a program (an OCF agent, a systemd unit or an init script)
 * into the services of a spec.
 */
final class Services {

  /**
   * The name of a dummy parameter that no agent reads. The import adds it to distinguish two
   * services that have the same agent and parameters.
   */
  private static final String INSTANCE_PARAMETER = "handoff_instance";

  private final ImportedPrograms programs = new ImportedPrograms();
  private final Conversion conversion;
  private final Remarks remarks;
  private final Monitors monitors;

  Services(Conversion conversion, Monitors monitors) {
    this.conversion = conversion;
    this.remarks = conversion.remarks();
    this.monitors = monitors;
  }

  /**
   * Returns the spec fields of the service for a Pacemaker resource, or an empty list if the
   * resource cannot be imported.
   */
  List<Field> convertToFields(Primitive primitive) throws MalformedConfigurationException {
    String cloud = TargetCloud.findUnsupportedCloud(primitive.agent().type());
    if (cloud != null && primitive.agent().standard().matches("ocf|stonith")) {
      return List.of();
    }
    String reason = unsupportedReason(primitive.agent());
    if (reason != null) {
      remarks.reportLeftOut(
          primitive.line(), primitive.id() + " (" + primitive.agent() + ")", reason);
      return List.of();
    }
    List<Field> fields = new ArrayList<>();
    ConsumableSettings parameters = new ConsumableSettings(primitive.id(), primitive.parameters());
    String existingService =
        programs
            .claim(convertAgentToServiceType(primitive, parameters, fields), primitive.id())
            .orElse(null);
    if (existingService != null) {
      remarks.reportLeftOut(
          primitive.line(),
          primitive.id() + " (" + primitive.agent() + ")",
          ImportedPrograms.describeDuplicate(existingService));
      return List.of();
    }
    fields.addAll(monitors.convertToFields(primitive));
    addStartAndStopTimeouts(primitive, fields);
    return List.copyOf(fields);
  }

  private static @Nullable String unsupportedReason(Agent agent) {
    return switch (agent.standard().toLowerCase(Locale.ROOT)) {
      case "ocf" -> {
        String reason = UnsupportedAgents.findReason(agent);
        boolean wellFormed = Formats.AGENT.matches(agent.provider() + ":" + agent.type());
        yield reason != null || wellFormed ? reason : "invalid agent name";
      }
      case "systemd", "service" -> Formats.UNIT.matches(agent.type()) ? null : "invalid unit name";
      case "lsb" -> agent.type().matches("[A-Za-z0-9@._-]+") ? null : "invalid script name";
      case "stonith" -> "the controller powers nodes off by itself: fence: stop";
      default -> "agents of this class are not known: write it as a service of type command";
    };
  }

  /**
   * Adds the fields that specify what the service runs, such as {@code type} and {@code unit}, and
   * returns the corresponding service type.
   */
  private ServiceType convertAgentToServiceType(
      Primitive primitive, ConsumableSettings parameters, List<Field> fields) {
    Agent agent = primitive.agent();
    ServiceType program =
        switch (agent.standard().toLowerCase(Locale.ROOT)) {
          case "ocf" -> {
            fields.add(Field.of("type", "ocf"));
            fields.add(
                Field.of("agent", Quoting.toYamlScalar(agent.provider() + ":" + agent.type())));
            List<Field> parameterFields = convertAgentParameters(primitive, parameters);
            // If another service has the same agent and parameters, add a dummy parameter so that
            // this service is not dropped as a duplicate. Agents such as Dummy or docker
            // distinguish their instances by resource name alone.
            programs
                .findClaimant(toOcfServiceType(agent, parameterFields))
                .ifPresent(existingService -> {
                  parameterFields.add(
                      Field.of(INSTANCE_PARAMETER, Quoting.toYamlScalar(primitive.id())));
                  remarks.reportChanged(
                      primitive.line(),
                      primitive.id(),
                      "it has the agent and the parameters of %s, so the parameter %s marks it as another instance"
                          .formatted(existingService, INSTANCE_PARAMETER));
                });
            if (!parameterFields.isEmpty()) {
              fields.add(Field.of("parameters", parameterFields));
            }
            yield toOcfServiceType(agent, parameterFields);
          }
          case "lsb" -> {
            String script = "/etc/init.d/" + agent.type();
            fields.add(Field.of("type", "command"));
            fields.add(Field.of("start", "[" + script + ", start]"));
            fields.add(Field.of("stop", "[" + script + ", stop]"));
            yield new ServiceType.Command(
                List.of(script, "start"), List.of(script, "stop"), List.of());
          }
          default -> {
            fields.add(Field.of("type", "systemd"));
            fields.add(Field.of("unit", Quoting.toYamlScalar(agent.type())));
            if (!agent.standard().equals("systemd")) {
              remarks.reportChanged(
                  primitive.line(),
                  primitive.id() + " (" + agent + ")",
                  "it is run as the systemd unit of that name");
            }
            yield new ServiceType.Systemd(agent.type());
          }
        };
    parameters.reportRemainingAsLeftOut(remarks, name -> "such a service has no parameters");
    return program;
  }

  private static ServiceType toOcfServiceType(Agent agent, List<Field> parameters) {
    return new ServiceType.Ocf(
        agent.provider() + ":" + agent.type(),
        parameters.stream().collect(Collectors.toMap(Field::key, Field::yaml, (_, last) -> last)));
  }

  private void addStartAndStopTimeouts(Primitive primitive, List<Field> fields)
      throws MalformedConfigurationException {
    for (String action : List.of("start", "stop")) {
      Setting timeout = conversion.configuration().defaults().operations().get("timeout");
      for (Operation operation : primitive.operations()) {
        if (operation.name().equals(action)) {
          ConsumableSettings remaining =
              new ConsumableSettings(primitive.id() + ": " + action, operation.settings());
          Setting operationTimeout = remaining.take("timeout");
          timeout = operationTimeout == null ? timeout : operationTimeout;
          reportUnsupportedActionSettings(action, remaining);
        }
      }
      if (timeout != null) {
        String description = primitive.id() + ": " + action + " timeout";
        fields.add(
            Field.of(
                action + "-timeout", SettingValues.formatTimeout(description, timeout, remarks)));
      }
    }
    for (Operation operation : primitive.operations()) {
      if (!List.of("start", "stop", "monitor").contains(operation.name())) {
        remarks.reportUnneededOperation(primitive.id(), operation.name());
      }
    }
  }

  private void reportUnsupportedActionSettings(String action, ConsumableSettings remaining) {
    remaining.discardIfEquals("interval", "0");
    remaining.discardIfEquals("interval", "0s");
    remaining.discardIfEquals("on-fail", action.equals("start") ? "restart" : "block");
    if (action.equals("stop") && !conversion.fenceDevices().isEmpty()) {
      // The spec gets 'fence: stop', which does the same.
      remaining.discardIfEquals("on-fail", "fence");
    }
    remaining.reportRemainingAsLeftOut(
        remarks,
        name -> {
          if (!name.equals("on-fail")) {
            return "an action has a timeout only";
          }
          return action.equals("start")
              ? "a failed start bans the node for the group until 'cleanup'; another is tried"
              : "'fence' and 'self-fencing' decide what follows a failed stop";
        });
  }

  private List<Field> convertAgentParameters(Primitive primitive, ConsumableSettings parameters) {
    List<Field> parameterFields = new ArrayList<>();
    primitive
        .parameters()
        .byName()
        .forEach((name, setting) -> {
          if (Formats.PARAMETER.matches(name)) {
            parameters.take(name);
            parameterFields.add(
                Field.of(name, Quoting.toYamlScalar(convertParameter(primitive, name, setting))));
          }
        });
    int level = CheckLevels.deepestSupportedLevel(primitive);
    if (level > 0) {
      parameterFields.removeIf(field -> field.key().equals(CheckLevels.PARAMETER));
      parameterFields.add(Field.of(CheckLevels.PARAMETER, Integer.toString(level)));
    }
    parameterFields.sort(java.util.Comparator.comparing(Field::key));
    return parameterFields;
  }

  /** Returns a parameter's value for the spec, which for a secret is a file on the nodes. */
  private String convertParameter(Primitive primitive, String name, Setting setting) {
    String value = setting.value();
    String file = Secrets.FOLDER + primitive.id().replaceAll("[^\\w.-]", "_") + "-" + name;
    // A parameter that takes a path gets no file's content, so only its own text can be a secret.
    boolean takesFile = Secrets.refersToFile(name, file);
    Verdict verdict = takesFile ? Secrets.judgeSetting(name, value) : Secrets.judgeText(value);
    if (verdict == Verdict.NONE) {
      return value;
    }
    remarks.reportLeftOut(
        setting.line(),
        "the value of %s of %s".formatted(name, primitive.id()),
        "every node and viewer can read a spec: "
            + (takesFile
                ? "save the value on each node as %s, which only root may read".formatted(file)
                : "write a value without the secret"));
    return takesFile ? file : Quoting.withoutSecrets(value);
  }
}

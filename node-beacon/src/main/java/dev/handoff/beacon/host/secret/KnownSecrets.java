package dev.handoff.beacon.host.secret;

import dev.handoff.events.spec.Monitor.Check;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Secrets;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Collects the secrets that a program receives from the beacon, so that they can be masked even
 * where the program prints them bare. They are in secret files, and in the recognised forms of the
 * spec itself: a spec that 0.1.0 stored may contain passwords, and any spec may contain a token.
 */
public final class KnownSecrets {

  private KnownSecrets() {}

  /** Returns the secrets in a service's definition, and in its secret files as they are now. */
  public static List<String> of(Service service, SecretFiles files) {
    Stream<String> ofKind =
        switch (service.kind()) {
          case ServiceType.Supervised process ->
              Stream.concat(inCommand(process.command()), inSettings(process.environment(), files));
          case ServiceType.Ocf agent -> inSettings(agent.parameters(), files);
          case ServiceType.Command hooks ->
              Stream.of(hooks.start(), hooks.stop(), hooks.monitor())
                  .flatMap(KnownSecrets::inCommand);
          case ServiceType.Systemd _, ServiceType.External _, ServiceType.InterfaceAddress _ ->
              Stream.empty();
        };
    Stream<String> ofChecks =
        Stream.concat(
            inCommand(service.backupCheck()),
            service.monitors().stream().flatMap(monitor -> of(monitor.check()).stream()));
    return Stream.concat(ofKind, ofChecks).toList();
  }

  /** Returns the secrets in a probe's command or URL. */
  public static List<String> of(Probe probe) {
    return switch (probe) {
      case Probe.Command check -> Secrets.findInCommand(check.command());
      case Probe.Primary primary -> of(primary.check());
      case Probe.Ping _, Probe.Tcp _, Probe.Disk _, Probe.Load _ -> List.of();
    };
  }

  /** Returns the secrets in a check's command or URL. */
  public static List<String> of(Check check) {
    return switch (check) {
      case Check.Command(List<String> command) -> Secrets.findInCommand(command);
      case Check.Http http -> Secrets.findInText(http.url());
      case Check.AnyOf(List<Check> checks) ->
          checks.stream().flatMap(one -> of(one).stream()).toList();
      case Check.Tcp _,
          Check.Udp _,
          Check.Dns _,
          Check.Haproxy _,
          Check.PidFile _,
          Check.Processes _,
          Check.Own _ ->
          List.of();
    };
  }

  /**
   * Returns the files' contents that one run has received. The files may be rotated or deleted
   * before the run's output is quoted.
   *
   * @param resolved the result of {@link SecretFiles#resolve} for the settings
   */
  public static List<String> givenTo(Map<String, String> settings, Map<String, String> resolved) {
    return resolved.entrySet().stream()
        .filter(setting -> !setting.getValue().equals(settings.get(setting.getKey())))
        .flatMap(setting -> inContent(setting.getValue()))
        .toList();
  }

  private static Stream<String> inCommand(List<String> command) {
    return Secrets.findInCommand(command).stream();
  }

  private static Stream<String> inSettings(Map<String, String> settings, SecretFiles files) {
    return settings.entrySet().stream()
        .flatMap(setting -> inSetting(setting.getKey(), setting.getValue(), files));
  }

  private static Stream<String> inSetting(String name, String value, SecretFiles files) {
    if (!Secrets.refersToFile(name, value)) {
      return Secrets.findInSetting(name, value).stream();
    }
    try {
      return inContent(files.read(name, value));
    } catch (IOException _) {
      return Stream.empty(); // No program runs with this file, and its driver reports why.
    }
  }

  /** Returns a file's content, and its parts that are secret alone, such as a URL's password. */
  private static Stream<String> inContent(String content) {
    return Stream.concat(Stream.of(content), Secrets.findInText(content).stream());
  }
}

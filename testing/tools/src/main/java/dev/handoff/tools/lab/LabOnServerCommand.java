package dev.handoff.tools.lab;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.lab.command.ExternalCloud;
import dev.handoff.lab.command.LabCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code handoff lab} with two more options, which replace its cloud by an AWS API server. */
public final class LabOnServerCommand extends LabCommand {

  /** Lower case, as typed. */
  enum CloudKind {
    embedded,
    aws
  }

  @Option(
      names = "--cloud",
      paramLabel = "embedded|aws",
      defaultValue = "embedded",
      description =
          "Use the simulated cloud, or an AWS API server such as moto. Default: embedded.")
  private CloudKind cloud = CloudKind.embedded;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "The URL of the AWS API server, such as http://127.0.0.1:5000.")
  private @Nullable String endpoint;

  @Override
  protected @Nullable ExternalCloud externalCloud(ClusterSpec spec) {
    if (cloud == CloudKind.aws && endpoint == null) {
      throw usageError("--cloud aws needs --endpoint URL: the AWS API server to use");
    }
    if (cloud == CloudKind.embedded && endpoint != null) {
      throw usageError("--endpoint requires --cloud aws");
    }
    try {
      return endpoint == null ? null : AwsApiServer.of(endpoint, spec, System.getenv());
    } catch (IllegalArgumentException e) {
      throw usageError(String.valueOf(e.getMessage()));
    }
  }
}

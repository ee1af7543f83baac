package dev.handoff.commands.installation;

import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.cloudformation.CloudFormationClient;
import software.amazon.awssdk.services.cloudformation.model.Stack;
import software.amazon.awssdk.services.cloudformation.model.StackStatus;

/**
 * A CloudFormation stack that was created from infra/sam/template.yaml.
 *
 * @param deployment the parsed value of the stack's output {@code Deployment}
 * @param parameters the stack's parameters by name, including those that have their default value
 */
public record DeployedStack(
    AwsDeployment deployment, Map<String, String> parameters, Map<String, String> outputs) {

  /**
   * The name of the stack output that holds the controller function's version. {@code handoff init}
   * adds this output to the template.
   */
  public static final String VERSION_OUTPUT = "Version";

  /**
   * Reads a stack's parameters and outputs from CloudFormation.
   *
   * @throws NoDeploymentException if the stack does not exist or is not a Handoff installation, or
   *     if the call fails
   */
  public static DeployedStack read(CloudFormationClient client, Region region, String name)
      throws NoDeploymentException {
    Map<String, String> parameters = new TreeMap<>();
    Map<String, String> outputs = new TreeMap<>();
    try {
      for (Stack stack : client.describeStacks(request -> request.stackName(name)).stacks()) {
        if (stack.stackStatus() == StackStatus.ROLLBACK_COMPLETE) {
          throw new NoDeploymentException(
              "the first deployment of the stack '%s' has failed, and CloudFormation cannot update it; remove it with 'sam delete'"
                  .formatted(name));
        }
        stack.parameters().forEach(p -> parameters.put(p.parameterKey(), p.parameterValue()));
        stack.outputs().forEach(output -> outputs.put(output.outputKey(), output.outputValue()));
      }
      String json = outputs.get("Deployment");
      if (json == null) {
        throw new NoDeploymentException(
            ("the stack '%s' has no output Deployment, so it is not an installation of this "
                    + "version; it has %s")
                .formatted(name, outputs.isEmpty() ? "none" : outputs.keySet()));
      }
      return new DeployedStack(AwsDeployment.parse(json), parameters, outputs);
    } catch (SdkException e) {
      throw new NoDeploymentException(
          "asking CloudFormation in %s for the stack '%s': %s"
              .formatted(region, name, e.getMessage()));
    } catch (MalformedDeploymentException e) {
      throw new NoDeploymentException(
          "the output Deployment of the stack '" + name + "': " + e.getMessage());
    }
  }

  /** Returns the installation's name, which is the value of the tag {@code handoff}. */
  public String installationName() {
    return deployment.tables();
  }
}

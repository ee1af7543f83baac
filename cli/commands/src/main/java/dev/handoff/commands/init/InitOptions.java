package dev.handoff.commands.init;

import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The command-line options of {@code handoff init}. An empty string or list means that the option
 * was omitted.
 */
final class InitOptions {

  @Option(
      names = "--cloud",
      paramLabel = "aws|oci",
      description = "The cloud that the instances run in.")
  String cloud = "";

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "NAME[=INSTANCE]",
      description =
          "The name of a node. Repeat the option for each node. If the instance has a"
              + " different name, add the instance's name or ID after the equals sign. On AWS,"
              + " you can instead name one Auto Scaling group to use its instances as a pool of"
              + " nodes.")
  List<String> nodes = new ArrayList<>();

  @Option(
      names = "--address",
      paramLabel = "KIND",
      description =
          "The kind of address to fail over: elastic-ip (AWS), public-ip (Oracle Cloud),"
              + " private-ip, route or nat-gateway. Choose nat-gateway for NAT instances that"
              + " keep their connections in a failover. It moves a public address together with"
              + " the default route.")
  String address = "";

  @Option(
      names = "--ip",
      paramLabel = "ADDRESS",
      description =
          "The address to fail over: a public IP or its ID, a private IP, or the"
              + " destination of a route. You can omit a public IP if the nodes have only one"
              + " between them.")
  String ip = "";

  @Option(
      names = "--private-ip",
      paramLabel = "ADDRESS",
      description =
          "Oracle Cloud only: the secondary private IP that carries the public IP from"
              + " node to node. Default: the secondary private IP that has the public IP now, or"
              + " else the last free address in the subnet.")
  String privateIp = "";

  @Option(
      names = "--route",
      split = ",",
      paramLabel = "BLOCK",
      description =
          "The destination CIDR block of a route that moves together with a public"
              + " address, for example the network behind a VPN gateway. Can be repeated.")
  List<String> routes = new ArrayList<>();

  @Option(
      names = "--route-table",
      split = ",",
      paramLabel = "TABLE",
      description = "The name or ID of a route table that gets the route. Can be repeated.")
  List<String> routeTables = new ArrayList<>();

  @Option(
      names = "--service",
      paramLabel = "UNIT",
      description =
          "The systemd unit of a service behind the address, or 'none' if there is no"
              + " service. Can be repeated.")
  List<String> services = new ArrayList<>();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "The health check port of the last service that you named, or 'none'. The other"
              + " nodes check this port over the network. The node that runs the service also"
              + " checks it at 127.0.0.1, unless the service is HAProxy. UDP ports (PORT/udp) are"
              + " not checked. A VPN's port counts as UDP unless you write PORT/tcp.")
  String port = "";

  @Option(
      names = "--tunnel-check",
      split = ",",
      paramLabel = "HOST:PORT",
      description =
          "For a VPN service: a host and TCP port on the far side of the tunnel for the"
              + " active node to check, or 'none'. Repeat the option for up to five hosts. The"
              + " check passes if at least one host answers.")
  List<String> tunnelChecks = new ArrayList<>();

  @Option(
      names = "--tunnel-client",
      paramLabel = "IP",
      description =
          "For a VPN service: the IPv4 address of a client on the near side of the tunnel, or"
              + " 'none'. The active node checks that it would forward a connection from this"
              + " client to the first IPv4 address in --tunnel-check.")
  String tunnelClient = "";

  @Option(
      names = "--elected-by",
      paramLabel = "WHO",
      description =
          "For a database service: how the primary is chosen. Use 'patroni', 'sentinel',"
              + " 'hand' (you promote Redis manually), or the path of your own check that passes"
              + " only on the primary. With 'none', the database runs only on the active node.")
  String electedBy = "";

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The name of the cluster. Default: the directory's name, or the imported name.")
  String cluster = "";

  @Option(
      names = "--email",
      paramLabel = "ADDRESS",
      description = "Send alerts to this email address. Can be repeated.")
  List<String> emails = new ArrayList<>();

  @Option(
      names = "--sam",
      description =
          "AWS only: write files for 'sam deploy' instead of Terraform. You cannot use"
              + " this option with a pool (an Auto Scaling group).")
  boolean sam;

  @Option(
      names = "--state-bucket",
      paramLabel = "BUCKET",
      description =
          "AWS only: store the Terraform state in this S3 bucket, so that colleagues can"
              + " share it. The bucket must be in the same region as the nodes. By default, the"
              + " state is stored on this machine.")
  String stateBucket = "";

  @Option(
      names = "--add-cluster",
      paramLabel = "NAME",
      description =
          "Add another cluster to an existing installation. Its files are written to the"
              + " subdirectory clusters/NAME.")
  String addedCluster = "";

  @Option(
      names = "--from-pacemaker",
      paramLabel = "FILE",
      description = "Take nodes, addresses and services from this file, as 'handoff import' does.")
  @Nullable Path pacemaker;

  @Option(
      names = "--region",
      paramLabel = "REGION",
      description =
          "The region of the instances. Default: the region of your environment or profile.")
  String region = "";

  @Option(
      names = "--compartment",
      paramLabel = "OCID",
      description =
          "Oracle Cloud only: the compartment that contains the instances. For the root"
              + " compartment, give the OCID of the tenancy.")
  String compartment = "";

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description =
          "Oracle Cloud only: the function's container image in the Container Registry"
              + " (OCIR).")
  String image = "";

  @Option(
      names = "--offline",
      description = "Do not contact the cloud. Write placeholders for unknown IDs.")
  boolean offline;

  @Option(
      names = "--upgrade",
      description =
          "Replace the vendor directory with the modules and the function of this Handoff"
              + " version. Your other files do not change, so options that describe a cluster or"
              + " an installation are refused.")
  boolean upgrade;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "DIR",
      description = "The directory for the files. Default: the current directory.")
  Path output = Path.of("");

  /**
   * Copies the region and compartment from the existing project for {@code --add-cluster}. Throws
   * if the command line has an option that applies to the whole installation.
   */
  void inheritSettingsFrom(ExistingProject project) throws InvalidInputException {
    if (!(cloud + cluster + region + image + stateBucket + compartment).isEmpty()
        || !emails.isEmpty()
        || sam) {
      throw new InvalidInputException(
          "--add-cluster takes cloud, region, compartment, image, state and e-mail addresses from the installation, and is the cluster's name; remove the other option");
    }
    cluster = addedCluster;
    region = project.variable("region");
    compartment = project.variable("compartment_id");
  }

  /** Rejects options that would have no effect, and a malformed region. */
  void requireValidFor(CloudName targetCloud) throws InvalidInputException {
    if (targetCloud == CloudName.aws && !(compartment + image).isEmpty()) {
      throw new InvalidInputException("--compartment and --image apply only to --cloud oci");
    }
    if (!privateIp.isEmpty()
        && (pacemaker != null
            || !address.matches("(public-ip)?")
            || targetCloud == CloudName.aws)) {
      throw new InvalidInputException("--private-ip applies only to --address public-ip");
    }
    if (targetCloud != CloudName.aws && !stateBucket.isEmpty()) {
      throw new InvalidInputException("--state-bucket applies only to --cloud aws");
    }
    if (sam && targetCloud != CloudName.aws) {
      throw new InvalidInputException("--sam applies only to --cloud aws");
    }
    if (sam && !stateBucket.isEmpty()) {
      throw new InvalidInputException(
          "CloudFormation keeps the state of a stack; remove --state-bucket");
    }
    if (pacemaker != null
        && !((address + port + electedBy + tunnelClient).isEmpty()
            && tunnelChecks.isEmpty()
            && services.isEmpty()
            && routes.isEmpty())) {
      throw new InvalidInputException(
          "--from-pacemaker supplies addresses and services; remove --address, --service and their options");
    }
    Prompter.requireValid(
        region, region.matches("([a-z]+(-[a-z0-9]+)+)?"), "a --region such as eu-central-1");
  }
}

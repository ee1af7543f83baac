package dev.handoff.commands.init;

import dev.handoff.ui.CloudName;
import dev.handoff.ui.InvalidInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The answers that were given on the command line. An empty value means no answer. */
final class InitOptions {

  @Option(names = "--cloud", paramLabel = "aws|oci", description = "The cloud of the instances.")
  String cloud = "";

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "NAME[=INSTANCE]",
      description =
          "A node. Repeat this for each one. If its instance has another name, add that name"
              + " or the instance ID. On AWS, the name of one Auto Scaling group makes it a pool.")
  List<String> nodes = new ArrayList<>();

  @Option(
      names = "--address",
      paramLabel = "KIND",
      description =
          "The kind of address: elastic-ip (AWS), public-ip (Oracle Cloud), private-ip or route."
              + " nat-gateway: a public address and the default route, for a NAT that keeps its connections.")
  String address = "";

  @Option(
      names = "--ip",
      paramLabel = "ADDRESS",
      description =
          "The address to protect: a public IP or its ID, a private IP, or the destination of"
              + " a route. Default for a public IP: the only one that the nodes have.")
  String ip = "";

  @Option(
      names = "--private-ip",
      paramLabel = "ADDRESS",
      description =
          "Oracle Cloud: the secondary private IP on which a public-ip moves. Default: the one that"
              + " has it now, or else the last free one of the subnet.")
  String privateIp = "";

  @Option(
      names = "--route",
      split = ",",
      paramLabel = "BLOCK",
      description =
          "A route that moves together with a public address, such as that to the network behind a"
              + " VPN gateway. Can be repeated.")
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
      description = "A systemd unit that runs with the address, or none. Can be repeated.")
  List<String> services = new ArrayList<>();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "The port of the last service, or none. The other nodes check it, and so does its own node at 127.0.0.1, except for HAProxy."
              + " PORT/udp is not checked. A VPN's port is UDP unless you write PORT/tcp.")
  String port = "";

  @Option(
      names = "--tunnel-check",
      paramLabel = "HOST:PORT",
      description =
          "For a VPN's unit: a TCP port behind the tunnel that its owner checks, or none.")
  String tunnelCheck = "";

  @Option(
      names = "--elected-by",
      paramLabel = "WHO",
      description =
          "For a database's unit: who elects the primary. patroni, sentinel, hand (Redis), or the"
              + " path of your check that passes on the primary. none: only the owner runs the unit.")
  String electedBy = "";

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The name of the cluster. Default: the directory's name, or the imported name.")
  String cluster = "";

  @Option(
      names = "--email",
      paramLabel = "ADDRESS",
      description = "Send alerts to this address. Can be repeated.")
  List<String> emails = new ArrayList<>();

  @Option(
      names = "--sam",
      description =
          "AWS: write files for 'sam deploy' instead of Terraform. A pool needs Terraform.")
  boolean sam;

  @Option(
      names = "--state-bucket",
      paramLabel = "BUCKET",
      description =
          "AWS: keep Terraform's state in this S3 bucket in the nodes' region, to share it with"
              + " colleagues. Default: only on this machine.")
  String stateBucket = "";

  @Option(
      names = "--add-cluster",
      paramLabel = "NAME",
      description = "Add a cluster to the installation in the directory, as clusters/NAME.")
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
          "Oracle Cloud: the compartment of the instances. For the root compartment, the tenancy's OCID.")
  String compartment = "";

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "Oracle Cloud: the image of the function in OCIR.")
  String image = "";

  @Option(
      names = "--offline",
      description = "Do not read the account. Write placeholders for unknown IDs.")
  boolean offline;

  @Option(
      names = "--upgrade",
      description =
          "Only replace the folder vendor with the modules and the function of this version.")
  boolean upgrade;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "DIR",
      description = "The directory for the files. Default: the current directory.")
  Path output = Path.of("");

  /** Takes the answers that an installation has given once for all its clusters. */
  void takeFrom(ExistingProject project) throws InvalidInputException {
    if (!(cloud + cluster + region + image + stateBucket + compartment).isEmpty()
        || !emails.isEmpty()
        || upgrade
        || sam) {
      throw new InvalidInputException(
          "--add-cluster takes cloud, region, compartment, image, state and e-mail addresses from the installation, and is the cluster's name; remove the other option");
    }
    cluster = addedCluster;
    region = project.variable("region");
    compartment = project.variable("compartment_id");
  }

  /** Rejects options that would have no effect, and a malformed region. */
  void check(CloudName target) throws InvalidInputException {
    if (target == CloudName.aws && !(compartment + image).isEmpty()) {
      throw new InvalidInputException("--compartment and --image apply only to --cloud oci");
    }
    if (!privateIp.isEmpty()
        && (pacemaker != null || !address.matches("(public-ip)?") || target == CloudName.aws)) {
      throw new InvalidInputException("--private-ip applies only to --address public-ip");
    }
    if (target != CloudName.aws && !stateBucket.isEmpty()) {
      throw new InvalidInputException("--state-bucket applies only to --cloud aws");
    }
    if (sam && target != CloudName.aws) {
      throw new InvalidInputException("--sam applies only to --cloud aws");
    }
    if (sam && !stateBucket.isEmpty()) {
      throw new InvalidInputException(
          "CloudFormation keeps the state of a stack; remove --state-bucket");
    }
    if (pacemaker != null
        && !((address + port + tunnelCheck + electedBy).isEmpty()
            && services.isEmpty()
            && routes.isEmpty())) {
      throw new InvalidInputException(
          "--from-pacemaker supplies addresses and services; remove --address, --service and their options");
    }
    Prompter.require(
        region, region.matches("([a-z]+(-[a-z0-9]+)+)?"), "a --region such as eu-central-1");
  }
}

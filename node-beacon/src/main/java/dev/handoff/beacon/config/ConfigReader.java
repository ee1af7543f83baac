package dev.handoff.beacon.config;

import dev.handoff.beacon.config.Allowed.Names;
import dev.handoff.beacon.config.BeaconConfig.Credentials;
import dev.handoff.beacon.config.BeaconConfig.TransportConfig;
import dev.handoff.config.Fields;
import dev.handoff.config.Formats;
import dev.handoff.config.Place;
import dev.handoff.config.Problems;
import dev.handoff.config.YamlText;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Reads {@code beacon.yaml}:
 *
 * <pre>
 * cluster: web
 * node: srv-lb01                             # or auto, for a member of a pool
 * state-directory: /var/lib/handoff          # absolute
 * key: …            # this node's key in the store; default: CLUSTER/NODE, on DynamoDB with the
 *                   # instance's own credentials the instance's ARN; not on Oracle Cloud
 * boot: …           # only for nodes that boot without their machine; default: the kernel's boot id
 * reboot: [systemctl, reboot, --force]       # for self-fencing: reboot; default: never reboots
 * interface: ens5                            # where private IPs are put; default: the interface
 *                                            # in whose network they are
 * link:                                      # for the peer link; each IP or IP:PORT
 *   listen: 10.0.1.5                         # default: the primary address, the spec's port
 *   advertise: 10.0.1.5:7447                 # where peers send to; default: as listen
 * allow:                                     # what a spec may run here; default: nothing
 *   commands:                                # for processes, commands, monitors, probes; or: any
 *     - [/usr/sbin/nginx, -t]                # only this command line
 *     - /usr/local/bin/check-web             # with any arguments; "/opt/checks/": the whole folder
 *   environment: [PORT=8080, MODE=live]      # variables that a spec may set for them;
 *                                            # default: none, but any with 'commands: any'
 *   agents: [heartbeat:apache]               # resource agents, or any
 *   parameters: [port=8080]                  # what a spec may give them; likewise
 *   agent-root: /usr/lib/ocf                 # where they are installed; this is the default
 * transport: {type: http, url: "http://127.0.0.1:8080", token: …}
 * </pre>
 *
 * or
 *
 * <pre>
 * transport:
 *   type: dynamodb
 *   table: handoff-nodes
 *   region: eu-central-1
 *   endpoint: https://…                      # default: AWS's own in that region
 *   credentials: instance                    # or static, for a store on loopback only: then the
 *                                            # two keys below, or else AWS_ACCESS_KEY_ID,
 *                                            # AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN of the
 *                                            # environment
 *   access-key: …
 *   secret-key: …
 *   metadata: http://169.254.169.254         # of the instance metadata service
 *   paths: [ens6, ens5]                      # interfaces to try, in order;
 *                                            # default: use the machine's routing
 * </pre>
 *
 * or
 *
 * <pre>
 * transport:
 *   type: oci
 *   region: eu-frankfurt-1
 *   stream: ocid1.stream.oc1.…               # this node's own, and the messages endpoint of its
 *   messages: https://cell-1.streaming.…     # pool, behind which the streams of its peers are
 *   namespace: …                             # of Object Storage, where the bucket is
 *   bucket: handoff
 *   function: ocid1.fnfunc.oc1.…             # the controller, and its invoke endpoint
 *   invoke: https://….functions.…
 *   evaluation-interval: 1m                  # interval of routine calls; 0s: never
 *   objects: https://…                       # default: objectstorage.REGION.DOMAIN, with the domain of messages
 *   credentials: instance                    # or api-key, for stores on loopback only: then the
 *                                            # four keys below
 *   metadata: http://169.254.169.254         # of the instance metadata service
 *   federation: https://…                    # default: https://auth.REGION.DOMAIN
 *   tenancy: ocid1.tenancy.oc1.…
 *   user: ocid1.user.oc1.…
 *   fingerprint: …
 *   key-file: /path/to/key.pem               # without a password
 *   paths: [ens6, ens5]                      # as above
 * </pre>
 */
public final class ConfigReader {

  /**
   * A stand-in for AWS's default DynamoDB endpoint, used only to validate a configuration that
   * names no endpoint. Like the real endpoint, it is remote and uses TLS.
   */
  private static final URI AWS_ENDPOINT_PLACEHOLDER = URI.create("https://amazonaws.com");

  private final Problems problems;
  private final Map<String, String> environment;

  private ConfigReader(Problems problems, Map<String, String> environment) {
    this.problems = problems;
    this.environment = environment;
  }

  /**
   * Reads and validates a configuration file.
   *
   * @param environment the environment variables, which may contain static AWS credentials
   */
  public static ConfigResult read(Path file, Map<String, String> environment) {
    Problems problems = new Problems(file.toString());
    YamlText yaml = new YamlText("beacon configuration", problems);
    FilePermissions.check(file, problems);
    return parseYamlText(yaml, yaml.readFile(file), problems, environment);
  }

  /**
   * Parses and validates the text of a configuration that has not been installed on a node yet.
   *
   * @param fileName the file name to show in error messages
   */
  public static ConfigResult read(String fileName, String text) {
    Problems problems = new Problems(fileName);
    return parseYamlText(new YamlText("beacon configuration", problems), text, problems, Map.of());
  }

  private static ConfigResult parseYamlText(
      YamlText yaml, @Nullable String text, Problems problems, Map<String, String> environment) {
    return parseYamlTree(text == null ? null : yaml.parseTree(text), problems, environment);
  }

  /**
   * Parses and validates a YAML tree that was merged from several texts.
   *
   * @param problems the problems already found in those texts; new problems are added
   */
  public static ConfigResult read(Node root, Problems problems) {
    return parseYamlTree(root, problems, Map.of());
  }

  private static ConfigResult parseYamlTree(
      @Nullable Node root, Problems problems, Map<String, String> environment) {
    BeaconConfig config =
        root == null ? null : new ConfigReader(problems, environment).parseBeaconConfig(root);
    return config == null || !problems.hasNoErrors()
        ? new ConfigResult.Invalid(problems.sortedErrors())
        : new ConfigResult.Valid(config);
  }

  private @Nullable BeaconConfig parseBeaconConfig(Node root) {
    Fields fields = Fields.of(root, "the beacon configuration", problems);
    String cluster = fields.readText("cluster", Formats.CLUSTER_NAME);
    String node = fields.readText("node", Formats.NODE_NAME);
    String key = fields.readOptionalText("key", Formats.ANY);
    String boot = fields.readOptionalText("boot", Formats.ANY);
    Path stateDirectory = Path.of(fields.readText("state-directory", Formats.ANY));
    if (fields.has("state-directory") && problems.hasNoErrors() && !stateDirectory.isAbsolute()) {
      String message = "'state-directory' is not absolute";
      problems.add(fields.placeOf("state-directory"), message, "/var/lib/handoff, for example");
    }
    List<String> reboot =
        fields.optionalValue("reboot") == null ? List.of() : fields.readCommand("reboot");
    String networkInterface = fields.readOptionalText("interface", Formats.NIC);
    Node allowNode = fields.optionalValue("allow");
    Allowed allowed = allowNode == null ? Allowed.NOTHING : parseAllowlist(allowNode);
    LinkConfig link = parseLinkConfig(fields.optionalValue("link"));
    Node transportNode = fields.requiredValue("transport");
    TransportConfig transport = transportNode == null ? null : parseTransport(transportNode);
    if (transport instanceof OciConfig && key != null) {
      problems.add(
          fields.placeOf("key"), "'key' with a transport of type oci", "no 'key': it is 'stream'");
    }
    fields.reportUnknownKeys();
    if (transport == null) {
      return null;
    }
    var config =
        new BeaconConfig(
            cluster,
            node,
            key,
            boot,
            stateDirectory,
            reboot,
            networkInterface,
            allowed,
            transport,
            link);
    if (node.equals(BeaconConfig.AUTO) && config.ec2Metadata() == null) {
      problems.add(
          fields.placeOf("node"),
          "'node: auto' needs the metadata service of EC2",
          "the node's name, or a transport of type dynamodb with 'credentials: instance'");
    }
    return config;
  }

  private LinkConfig parseLinkConfig(@Nullable Node node) {
    if (node == null) {
      return LinkConfig.DEFAULT;
    }
    Fields fields = Fields.of(node, "'link'", problems);
    LinkConfig link =
        new LinkConfig(
            parseSocketAddress(fields, "listen"), parseSocketAddress(fields, "advertise"));
    fields.reportUnknownKeys();
    return link;
  }

  private @Nullable InetSocketAddress parseSocketAddress(Fields fields, String key) {
    String text = fields.readOptionalText(key, Formats.ANY);
    try {
      return text == null || text.isEmpty() ? null : LinkConfig.parse(text);
    } catch (IllegalArgumentException _) {
      problems.add(
          fields.placeOf(key),
          "'" + key + "' is not the IP address of one machine",
          "for example 10.0.1.5, 10.0.1.5:7447 or \"[fd00::5]:7447\"");
      return null;
    }
  }

  private Allowed parseAllowlist(Node node) {
    Fields fields = Fields.of(node, "'allow'", problems);
    List<String> programs = new ArrayList<>();
    Set<List<String>> commandLines = new HashSet<>();
    boolean allowsAnyCommand = isAnyKeyword(fields.optionalValue("commands"));
    if (fields.has("commands") && !allowsAnyCommand) {
      for (Node entry : fields.readRequiredList("commands", "[[/usr/sbin/nginx, -t]] or any")) {
        if (entry instanceof SequenceNode line) {
          commandLines.add(parseCommandLine(fields, line));
        } else {
          programs.add(fields.readTextElement(entry, "commands", Formats.PROGRAM));
        }
      }
    }
    Names commands = allowsAnyCommand ? Names.ANY : Names.of(programs.toArray(String[]::new));

    Names agents = parseAllowedNames(fields, "agents", Formats.AGENT, "[heartbeat:apache] or any");
    // If every program is allowed, allow all variables and files by default, because they add no
    // risk. The same applies to parameters if every agent is allowed.
    Names environment =
        fields.optionalValue("environment") == null && commands.any()
            ? Names.ANY
            : parseAllowedNames(
                fields, "environment", Formats.ANY, "[PORT=8080, MODE=live] or any");
    Names files =
        fields.optionalValue("files") == null && commands.any()
            ? Names.ANY
            : parseAllowedNames(fields, "files", Formats.PROGRAM, "[/etc/handoff/tls/] or any");
    Names parameters =
        fields.optionalValue("parameters") == null && agents.any()
            ? Names.ANY
            : parseAllowedNames(fields, "parameters", Formats.ANY, "[port=8080] or any");
    String root = fields.readOptionalText("agent-root", Formats.PROGRAM);
    fields.reportUnknownKeys();
    return new Allowed(
        commands,
        commandLines,
        environment,
        files,
        agents,
        parameters,
        root == null ? Allowed.AGENT_ROOT : Path.of(root));
  }

  private List<String> parseCommandLine(Fields fields, SequenceNode line) {
    List<String> words = fields.readCommand(line, "commands");
    if (!words.isEmpty() && !words.getFirst().matches("/.*[^/]")) {
      problems.add(
          Place.of(line),
          "a command line in 'commands' does not begin with the absolute path of a program",
          "for example [/usr/sbin/nginx, -t]");
    }
    return words;
  }

  private static boolean isAnyKeyword(@Nullable Node node) {
    return node instanceof ScalarNode scalar && scalar.getValue().equals("any");
  }

  private static Names parseAllowedNames(
      Fields fields, String key, Formats format, String example) {
    Node node = fields.optionalValue(key);
    if (node == null) {
      return Names.NONE;
    }
    if (isAnyKeyword(node)) {
      return Names.ANY;
    }
    return Names.of(
        fields.readTextList(key, format, example).stream()
            .map(name -> name.replaceFirst("^ocf:", ""))
            .toArray(String[]::new));
  }

  private @Nullable TransportConfig parseTransport(Node node) {
    Fields fields = Fields.of(node, "the transport", problems);
    String type = fields.readOneOf("type", List.of("http", "dynamodb", "oci"));
    if (type == null) {
      return null;
    }
    TransportFields shared = new TransportFields(fields, problems);
    TransportConfig transport =
        switch (type) {
          case "http" -> parseHttpTransport(shared);
          case "dynamodb" -> parseDynamoDbTransport(shared);
          default -> new OciReader(shared).read();
        };
    fields.reportUnknownKeys();
    return transport;
  }

  private static TransportConfig parseHttpTransport(TransportFields transport) {
    return new TransportConfig.Http(
        transport.readStoreUrl("url"),
        transport.fields().readText("token", Formats.ANY),
        transport.fields().optionalValue("metadata") == null
            ? null
            : transport.readUrl("metadata"));
  }

  private TransportConfig parseDynamoDbTransport(TransportFields transport) {
    Fields fields = transport.fields();
    String region = fields.readText("region", Formats.NAME);
    URI configuredEndpoint =
        fields.optionalValue("endpoint") == null ? null : transport.readStoreUrl("endpoint");
    URI endpoint = configuredEndpoint == null ? AWS_ENDPOINT_PLACEHOLDER : configuredEndpoint;
    return new TransportConfig.DynamoDb(
        fields.readText("table", Formats.ANY),
        region,
        configuredEndpoint,
        parseCredentials(transport, endpoint),
        transport.readNetworkInterfaces(endpoint));
  }

  private Credentials parseCredentials(TransportFields transport, URI endpoint) {
    Fields fields = transport.fields();
    URI metadata = transport.readUrl("metadata", TransportFields.DEFAULT_METADATA_URL);
    String accessKey = fields.readOptionalText("access-key", Formats.ANY);
    String secretKey = fields.readOptionalText("secret-key", Formats.ANY);
    if ("static".equals(transport.readCredentialsType("instance", "static"))) {
      transport.checkStoresAreLoopback("static credentials", endpoint);
      return resolveStaticCredentials(fields, accessKey, secretKey);
    }
    if (accessKey != null || secretKey != null) {
      problems.add(
          fields.place(),
          "the transport has fixed keys, but its credentials are the instance's",
          "'credentials: static' with keys, or no keys");
    }
    return new Credentials.Instance(metadata);
  }

  private Credentials resolveStaticCredentials(
      Fields fields, @Nullable String accessKey, @Nullable String secretKey) {
    String access = accessKey == null ? environment.get("AWS_ACCESS_KEY_ID") : accessKey;
    String secret = secretKey == null ? environment.get("AWS_SECRET_ACCESS_KEY") : secretKey;
    if (access == null || secret == null) {
      problems.add(
          fields.placeOf("credentials"),
          "static credentials without keys",
          "'access-key' and 'secret-key', or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
      return new Credentials.Static("", "", null);
    }
    String token = accessKey == null ? environment.get("AWS_SESSION_TOKEN") : null;
    return new Credentials.Static(access, secret, token);
  }
}

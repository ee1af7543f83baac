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

  /** Stands in for a missing endpoint during validation. It is remote and uses TLS. */
  private static final URI OF_AWS = URI.create("https://amazonaws.com");

  private final Problems problems;
  private final Map<String, String> environment;

  private ConfigReader(Problems problems, Map<String, String> environment) {
    this.problems = problems;
    this.environment = environment;
  }

  /**
   * Reads a file.
   *
   * @param environment where static credentials may be found
   */
  public static ConfigResult read(Path file, Map<String, String> environment) {
    Problems problems = new Problems(file.toString());
    YamlText yaml = new YamlText("beacon configuration", problems);
    FilePermissions.check(file, problems);
    return read(yaml, yaml.load(file), problems, environment);
  }

  /**
   * Reads a text that is not on a node yet.
   *
   * @param name the file that problems name
   */
  public static ConfigResult read(String name, String text) {
    Problems problems = new Problems(name);
    return read(new YamlText("beacon configuration", problems), text, problems, Map.of());
  }

  private static ConfigResult read(
      YamlText yaml, @Nullable String text, Problems problems, Map<String, String> environment) {
    return read(text == null ? null : yaml.tree(text), problems, environment);
  }

  /**
   * Reads a tree that was put together from several texts.
   *
   * @param problems those that were found in the texts
   */
  public static ConfigResult read(Node root, Problems problems) {
    return read(root, problems, Map.of());
  }

  private static ConfigResult read(
      @Nullable Node root, Problems problems, Map<String, String> environment) {
    BeaconConfig config =
        root == null ? null : new ConfigReader(problems, environment).beacon(root);
    return config == null || !problems.none()
        ? new ConfigResult.Invalid(problems.sorted())
        : new ConfigResult.Valid(config);
  }

  private @Nullable BeaconConfig beacon(Node root) {
    Fields fields = Fields.of(root, "the beacon configuration", problems);
    String cluster = fields.text("cluster", Formats.CLUSTER_NAME);
    String node = fields.text("node", Formats.NODE_NAME);
    String key = fields.optionalText("key", Formats.ANY);
    String boot = fields.optionalText("boot", Formats.ANY);
    Path state = Path.of(fields.text("state-directory", Formats.ANY));
    if (fields.has("state-directory") && problems.none() && !state.isAbsolute()) {
      String wrong = "'state-directory' is not absolute";
      problems.add(fields.placeOf("state-directory"), wrong, "/var/lib/handoff, for example");
    }
    List<String> reboot = fields.optional("reboot") == null ? List.of() : fields.command("reboot");
    String networkInterface = fields.optionalText("interface", Formats.NIC);
    Node permissions = fields.optional("allow");
    Allowed allowed = permissions == null ? Allowed.NOTHING : allowed(permissions);
    LinkConfig link = link(fields.optional("link"));
    Node where = fields.required("transport");
    TransportConfig transport = where == null ? null : transport(where);
    if (transport instanceof OciConfig && key != null) {
      problems.add(
          fields.placeOf("key"), "'key' with a transport of type oci", "no 'key': it is 'stream'");
    }
    fields.refuseUnknown();
    if (transport == null) {
      return null;
    }
    var config =
        new BeaconConfig(
            cluster, node, key, boot, state, reboot, networkInterface, allowed, transport, link);
    if (node.equals(BeaconConfig.AUTO) && config.ec2Metadata() == null) {
      problems.add(
          fields.placeOf("node"),
          "'node: auto' needs the metadata service of EC2",
          "the node's name, or a transport of type dynamodb with 'credentials: instance'");
    }
    return config;
  }

  private LinkConfig link(@Nullable Node node) {
    if (node == null) {
      return LinkConfig.DEFAULT;
    }
    Fields fields = Fields.of(node, "'link'", problems);
    LinkConfig link = new LinkConfig(address(fields, "listen"), address(fields, "advertise"));
    fields.refuseUnknown();
    return link;
  }

  private @Nullable InetSocketAddress address(Fields fields, String key) {
    String text = fields.optionalText(key, Formats.ANY);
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

  private Allowed allowed(Node node) {
    Fields fields = Fields.of(node, "'allow'", problems);
    List<String> programs = new ArrayList<>();
    Set<List<String>> lines = new HashSet<>();
    boolean any = isAny(fields.optional("commands"));
    if (fields.has("commands") && !any) {
      for (Node entry : fields.list("commands", "[[/usr/sbin/nginx, -t]] or any")) {
        if (entry instanceof SequenceNode line) {
          lines.add(commandLine(fields, line));
        } else {
          programs.add(fields.element(entry, "commands", Formats.PROGRAM));
        }
      }
    }
    Names commands = any ? Names.ANY : Names.of(programs.toArray(String[]::new));

    Names agents = names(fields, "agents", Formats.AGENT, "[heartbeat:apache] or any");
    // If any program is allowed, variables, files and parameters add no risk.
    Names environment =
        fields.optional("environment") == null && commands.any()
            ? Names.ANY
            : names(fields, "environment", Formats.ANY, "[PORT=8080, MODE=live] or any");
    Names files =
        fields.optional("files") == null && commands.any()
            ? Names.ANY
            : names(fields, "files", Formats.PROGRAM, "[/etc/handoff/tls/] or any");
    Names parameters =
        fields.optional("parameters") == null && agents.any()
            ? Names.ANY
            : names(fields, "parameters", Formats.ANY, "[port=8080] or any");
    String root = fields.optionalText("agent-root", Formats.PROGRAM);
    fields.refuseUnknown();
    return new Allowed(
        commands,
        lines,
        environment,
        files,
        agents,
        parameters,
        root == null ? Allowed.AGENT_ROOT : Path.of(root));
  }

  private List<String> commandLine(Fields fields, SequenceNode line) {
    List<String> words = fields.command(line, "commands");
    if (!words.isEmpty() && !words.getFirst().matches("/.*[^/]")) {
      problems.add(
          Place.of(line),
          "a command line in 'commands' does not begin with the absolute path of a program",
          "for example [/usr/sbin/nginx, -t]");
    }
    return words;
  }

  private static boolean isAny(@Nullable Node node) {
    return node instanceof ScalarNode scalar && scalar.getValue().equals("any");
  }

  private static Names names(Fields fields, String key, Formats form, String example) {
    Node node = fields.optional(key);
    if (node == null) {
      return Names.NONE;
    }
    if (isAny(node)) {
      return Names.ANY;
    }
    return Names.of(
        fields.texts(key, form, example).stream()
            .map(name -> name.replaceFirst("^ocf:", ""))
            .toArray(String[]::new));
  }

  private @Nullable TransportConfig transport(Node node) {
    Fields fields = Fields.of(node, "the transport", problems);
    String type = fields.oneOf("type", List.of("http", "dynamodb", "oci"));
    if (type == null) {
      return null;
    }
    TransportFields shared = new TransportFields(fields, problems);
    TransportConfig transport =
        switch (type) {
          case "http" -> http(shared);
          case "dynamodb" -> dynamoDb(shared);
          default -> new OciReader(shared).read();
        };
    fields.refuseUnknown();
    return transport;
  }

  private static TransportConfig http(TransportFields transport) {
    return new TransportConfig.Http(
        transport.store("url"),
        transport.fields().text("token", Formats.ANY),
        transport.fields().optional("metadata") == null ? null : transport.url("metadata"));
  }

  private TransportConfig dynamoDb(TransportFields transport) {
    Fields fields = transport.fields();
    String region = fields.text("region", Formats.NAME);
    URI given = fields.optional("endpoint") == null ? null : transport.store("endpoint");
    URI endpoint = given == null ? OF_AWS : given;
    return new TransportConfig.DynamoDb(
        fields.text("table", Formats.ANY),
        region,
        given,
        credentials(transport, endpoint),
        transport.paths(endpoint));
  }

  private Credentials credentials(TransportFields transport, URI endpoint) {
    Fields fields = transport.fields();
    URI metadata = transport.url("metadata", TransportFields.METADATA);
    String accessKey = fields.optionalText("access-key", Formats.ANY);
    String secretKey = fields.optionalText("secret-key", Formats.ANY);
    if ("static".equals(transport.credentials("instance", "static"))) {
      transport.requireLoopback("static credentials", endpoint);
      return fixed(fields, accessKey, secretKey);
    }
    if (accessKey != null || secretKey != null) {
      problems.add(
          fields.place(),
          "the transport has fixed keys, but its credentials are the instance's",
          "'credentials: static' with keys, or no keys");
    }
    return new Credentials.Instance(metadata);
  }

  private Credentials fixed(Fields fields, @Nullable String accessKey, @Nullable String secretKey) {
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

package dev.handoff.config;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Service;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Reads one resource of a group. It reads addresses itself, and delegates services to {@link
 * ServiceReader}.
 */
final class ResourceReader {

  private static final List<String> ADDRESS_TYPES =
      List.of("elastic-ip", "route", "private-ip", "public-ip");
  private static final List<String> TYPES =
      Stream.concat(ADDRESS_TYPES.stream(), ServiceReader.TYPES.stream()).toList();

  private final Problems problems;
  private final ServiceReader serviceReader;
  private final Networks networks;

  ResourceReader(Problems problems) {
    this.problems = problems;
    this.serviceReader = new ServiceReader(problems);
    this.networks = new Networks(problems);
  }

  /** A resource with its options. */
  record ParsedResource(Resource resource, ResourceOptions options) {}

  /**
   * Reads a resource and its options, or returns null if its type is missing or unknown.
   *
   * @param groupOptions the group's options, which the resource inherits unless it overrides them
   */
  @Nullable ParsedResource read(Fields.Entry entry, ResourceOptions groupOptions) {
    String quoted = Problems.quote(entry.key());
    Fields untyped = Fields.of(entry.value(), "resource " + quoted, problems);
    String type = untyped.readOneOf("type", TYPES);
    if (type == null) {
      return null;
    }
    Fields fields = untyped.withLabel(type + " " + quoted, "type");
    Resource resource =
        ADDRESS_TYPES.contains(type)
            ? readAddress(entry.key(), type, fields)
            : serviceReader.read(entry.key(), type, fields);
    ResourceOptions options = readResourceOptions(resource, fields, groupOptions);
    fields.reportUnknownKeys();
    return new ParsedResource(resource, options);
  }

  private ResourceOptions readResourceOptions(
      Resource resource, Fields fields, ResourceOptions groupOptions) {
    Meta meta = groupOptions.meta();
    // Read migration-threshold and failure-timeout only for services. An address has no fail count,
    // because the controller retries until the cloud has moved the address.
    Meta resourceMeta =
        resource instanceof Service
            ? GroupReader.readMetaAttributes(fields, meta)
            : new Meta(
                meta.priority(),
                GroupReader.readStickiness(fields, meta),
                meta.migrationThreshold(),
                meta.failureTimeout());
    return new ResourceOptions(
        resourceMeta,
        fields.readEnum("target-role", groupOptions.targetRole()),
        fields.readBoolean("managed", groupOptions.managed()),
        fields.readBoolean("critical", groupOptions.critical()));
  }

  private Address readAddress(String name, String type, Fields fields) {
    return switch (type) {
      case "elastic-ip" -> readElasticIp(name, fields);
      case "route" ->
          new Address.Route(
              name,
              networks.readRouteDestination(fields, "destination"),
              fields.readTextList("tables", Formats.ANY, "[rtb-…]"),
              fields.readBoolean("loopback", false),
              fields.readOptionalText("fallback"));
      case "private-ip" ->
          new Address.PrivateIp(
              name,
              Networks.canonicalizeIpv6(fields.readText("address")),
              readPrefixOrNone(fields),
              fields.readBoolean("source", false));
      case "public-ip" ->
          new Address.PublicIp(
              name,
              fields.readText("id"),
              fields.readOptionalText("private-ip"),
              fields.readOptionalInteger("prefix"),
              fields.readBoolean("source", false));
      default -> throw new IllegalStateException("no address is of type " + type);
    };
  }

  /** Returns the prefix length, or null if the key is omitted or leaves the address to a tool. */
  private static @Nullable Integer readPrefixOrNone(Fields fields) {
    return fields.optionalValue("prefix") instanceof ScalarNode word
            && word.getValue().equals("none")
        ? null
        : fields.readOptionalInteger("prefix");
  }

  private static Address readElasticIp(String name, Fields fields) {
    String allocation = fields.readText("allocation");
    return fields.optionalValue("private-ip") instanceof MappingNode byNode
            && !byNode.getValue().isEmpty()
        ? new Address.ElasticIp(name, allocation, null, fields.readStringMap("private-ip"))
        : new Address.ElasticIp(name, allocation, fields.readOptionalText("private-ip"), Map.of());
  }
}

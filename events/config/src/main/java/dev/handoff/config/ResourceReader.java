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

/** Reads one resource: an address, or through {@link ServiceReader} a service. */
final class ResourceReader {

  private static final List<String> ADDRESSES =
      List.of("elastic-ip", "route", "private-ip", "public-ip");
  private static final List<String> TYPES =
      Stream.concat(ADDRESSES.stream(), ServiceReader.TYPES.stream()).toList();

  private final Problems problems;
  private final ServiceReader services;
  private final Networks networks;

  ResourceReader(Problems problems) {
    this.problems = problems;
    this.services = new ServiceReader(problems);
    this.networks = new Networks(problems);
  }

  /** A resource with its options. */
  record Read(Resource resource, ResourceOptions options) {}

  /**
   * Returns the resource, or null if its type is unknown.
   *
   * @param shared the options of a resource that sets none of its own
   */
  @Nullable Read read(Fields.Entry entry, ResourceOptions shared) {
    String quoted = Problems.quoted(entry.key());
    Fields bare = Fields.of(entry.value(), "resource " + quoted, problems);
    String type = bare.oneOf("type", TYPES);
    if (type == null) {
      return null;
    }
    Fields fields = bare.named(type + " " + quoted, "type");
    Resource resource =
        ADDRESSES.contains(type)
            ? address(entry.key(), type, fields)
            : services.read(entry.key(), type, fields);
    ResourceOptions options = options(resource, fields, shared);
    fields.refuseUnknown();
    return new Read(resource, options);
  }

  private ResourceOptions options(Resource resource, Fields fields, ResourceOptions shared) {
    Meta meta = shared.meta();
    // An address never fails: the controller tries again until the cloud has moved it.
    Meta own =
        resource instanceof Service
            ? GroupReader.meta(fields, meta)
            : new Meta(
                meta.priority(),
                GroupReader.stickiness(fields, meta),
                meta.migrationThreshold(),
                meta.failureTimeout());
    return new ResourceOptions(
        own,
        fields.choice("target-role", shared.targetRole()),
        fields.bool("managed", shared.managed()),
        fields.bool("critical", shared.critical()));
  }

  private Address address(String name, String type, Fields fields) {
    return switch (type) {
      case "elastic-ip" -> elasticIp(name, fields);
      case "route" ->
          new Address.Route(
              name,
              networks.destination(fields, "destination"),
              fields.texts("tables", Formats.ANY, "[rtb-…]"),
              fields.bool("loopback", false),
              fields.optionalText("fallback"));
      case "private-ip" ->
          new Address.PrivateIp(
              name,
              Networks.canonical(fields.text("address")),
              fields.optionalInteger("prefix"),
              fields.bool("source", false));
      case "public-ip" ->
          new Address.PublicIp(
              name,
              fields.text("id"),
              fields.optionalText("private-ip"),
              fields.optionalInteger("prefix"),
              fields.bool("source", false));
      default -> throw new IllegalStateException("no address is of type " + type);
    };
  }

  private static Address elasticIp(String name, Fields fields) {
    String allocation = fields.text("allocation");
    return fields.optional("private-ip") instanceof MappingNode byNode
            && !byNode.getValue().isEmpty()
        ? new Address.ElasticIp(name, allocation, null, fields.strings("private-ip"))
        : new Address.ElasticIp(name, allocation, fields.optionalText("private-ip"), Map.of());
  }
}

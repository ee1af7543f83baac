package dev.handoff.config;

import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.OutsideCheck;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.ResourceOptions;
import dev.handoff.events.spec.Score;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/** Reads {@code groups} and, through {@link ResourceReader}, what is in them. */
final class GroupReader {

  /** Clients wait for half of this, on average, after each election. */
  private static final Duration FOLLOWS_INTERVAL = Duration.ofSeconds(1);

  private static final Duration FOLLOWS_TIMEOUT = Duration.ofSeconds(2);

  private final List<Probe> followed = new ArrayList<>();
  private final Problems problems;
  private final Names names;
  private final Meta defaults;
  private final ResourceReader resources;

  GroupReader(Problems problems, Names names, Meta defaults) {
    this.problems = problems;
    this.names = names;
    this.defaults = defaults;
    this.resources = new ResourceReader(problems);
  }

  List<GroupSpec> read(Fields top) {
    List<GroupSpec> groups = new ArrayList<>();
    Node all = top.required("groups");
    if (all == null) {
      return groups;
    }
    Fields fields = Fields.of(all, "groups", problems);
    for (Fields.Entry entry : fields.entries()) {
      names.declareGroup(entry.key(), entry.place());
      groups.add(group(entry));
    }

    if (groups.isEmpty() && fields.readable()) {
      problems.add(fields.place(), "groups is empty", "at least one group");
    }
    return groups;
  }

  private GroupSpec group(Fields.Entry entry) {
    Fields fields = Fields.of(entry.value(), "group " + Problems.quoted(entry.key()), problems);
    Meta meta = meta(fields, defaults);
    Meta ranked =
        new Meta(
            fields.integer("priority", meta.priority()),
            meta.resourceStickiness(),
            meta.migrationThreshold(),
            meta.failureTimeout());
    ResourceOptions shared =
        new ResourceOptions(
            ranked,
            fields.choice("target-role", GroupSpec.TargetRole.STARTED),
            fields.bool("managed", true),
            true);
    Map<String, ResourceOptions> own = new TreeMap<>();
    GroupSpec group =
        new GroupSpec(
            entry.key(),
            resources(fields, entry.key(), shared, own),
            ranked,
            shared.targetRole(),
            shared.managed(),
            fields.bool("overlap", false),
            own,
            outside(fields));
    follows(fields, entry.key()).ifPresent(followed::add);
    fields.refuseUnknown();
    return group;
  }

  /** Returns the probes for which the groups that were read have asked by {@code follows}. */
  List<Probe> followed() {
    return followed;
  }

  private Optional<Probe> follows(Fields group, String name) {
    Node node = group.optional("follows");
    if (node == null) {
      return Optional.empty();
    }
    Fields fields = Fields.of(node, "follows", problems);
    Probe.Primary probe =
        new Probe.Primary(
            name,
            new MonitorReader(problems).checkOf(fields),
            new Probe.Timing(
                fields.duration("interval", FOLLOWS_INTERVAL),
                fields.duration("timeout", FOLLOWS_TIMEOUT),
                Duration.ZERO));
    fields.refuseUnknown();

    return Optional.of(probe);
  }

  private @Nullable OutsideCheck outside(Fields group) {
    Node node = group.optional("outside-check");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "outside-check", problems);
    Monitor.Check http = new CheckReader(problems).http(fields);
    Integer port = fields.optionalInteger("tcp");
    Duration interval = fields.duration("interval", OutsideCheck.INTERVAL);
    Duration timeout = fields.duration("timeout", OutsideCheck.TIMEOUT);
    OutsideCheck.OnFail onFail = fields.choice("on-fail", OutsideCheck.OnFail.ALERT);
    fields.refuseUnknown();
    if (fields.readable() && fields.has("http") == fields.has("tcp")) {
      problems.add(
          fields.place(), "outside-check needs exactly one check", "{tcp: 443}, or {http: URL}");
    }
    Monitor.Check check = port == null ? http : Monitor.Check.Tcp.connectOnly("127.0.0.1", port);
    return check == null ? null : new OutsideCheck(check, interval, timeout, onFail);
  }

  /**
   * The resources of a group.
   *
   * @param own takes the options of those that differ from the group's
   */
  private List<Resource> resources(
      Fields group, String groupName, ResourceOptions shared, Map<String, ResourceOptions> own) {
    List<Resource> read = new ArrayList<>();
    Node all = group.required("resources");
    if (all == null) {
      return read;
    }
    String what = "the resources of group " + Problems.quoted(groupName);
    Fields fields = Fields.of(all, what, problems);
    for (Fields.Entry entry : fields.entries()) {
      ResourceReader.@Nullable Read one = resources.read(entry, shared);
      names.declareResource(
          entry.key(), entry.place(), groupName, one == null ? null : one.resource());
      if (one != null) {
        read.add(one.resource());
        if (!one.options().equals(shared)) {
          own.put(entry.key(), one.options());
        }
      }
    }
    if (fields.entries().isEmpty() && fields.readable()) {
      problems.add(fields.place(), what + " must not be empty", "at least one resource");
    }
    return read;
  }

  /** The meta-attributes that {@code defaults}, a group and a service may have. */
  static Meta meta(Fields fields, Meta absent) {
    return new Meta(
        absent.priority(),
        stickiness(fields, absent),
        fields.score("migration-threshold", absent.migrationThreshold()),
        fields.duration("failure-timeout", absent.failureTimeout()));
  }

  static Score stickiness(Fields fields, Meta absent) {
    return fields.score("resource-stickiness", absent.resourceStickiness());
  }
}

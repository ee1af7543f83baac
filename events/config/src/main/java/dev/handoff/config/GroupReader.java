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

/** Reads the {@code groups} section of a spec, using {@link ResourceReader} for each resource. */
final class GroupReader {

  /**
   * The default interval of a {@code follows} check. After a database elects a new primary,
   * detecting the change adds half of this interval to the downtime, on average.
   */
  private static final Duration FOLLOWS_INTERVAL = Duration.ofSeconds(1);

  private static final Duration FOLLOWS_TIMEOUT = Duration.ofSeconds(2);

  private final List<Probe> primaryProbes = new ArrayList<>();
  private final Problems problems;
  private final Names names;
  private final Meta defaults;
  private final ResourceReader resourceReader;

  GroupReader(Problems problems, Names names, Meta defaults) {
    this.problems = problems;
    this.names = names;
    this.defaults = defaults;
    this.resourceReader = new ResourceReader(problems);
  }

  List<GroupSpec> read(Fields topLevel) {
    List<GroupSpec> groups = new ArrayList<>();
    Node section = topLevel.requiredValue("groups");
    if (section == null) {
      return groups;
    }
    Fields fields = Fields.of(section, "groups", problems);
    for (Fields.Entry entry : fields.entries()) {
      names.declareGroup(entry.key(), entry.place());
      groups.add(readGroup(entry));
    }

    if (groups.isEmpty() && fields.isReadable()) {
      problems.add(fields.place(), "groups is empty", "at least one group");
    }
    return groups;
  }

  private GroupSpec readGroup(Fields.Entry entry) {
    Fields fields = Fields.of(entry.value(), "group " + Problems.quote(entry.key()), problems);
    Meta meta = readMetaAttributes(fields, defaults);
    Meta metaWithPriority =
        new Meta(
            fields.readInteger("priority", meta.priority()),
            meta.resourceStickiness(),
            meta.migrationThreshold(),
            meta.failureTimeout());
    ResourceOptions groupOptions =
        new ResourceOptions(
            metaWithPriority,
            fields.readEnum("target-role", GroupSpec.TargetRole.STARTED),
            fields.readBoolean("managed", true),
            true);
    Map<String, ResourceOptions> overrides = new TreeMap<>();
    GroupSpec group =
        new GroupSpec(
            entry.key(),
            readResources(fields, entry.key(), groupOptions, overrides),
            metaWithPriority,
            groupOptions.targetRole(),
            groupOptions.managed(),
            fields.readBoolean("overlap", false),
            overrides,
            readOutsideCheck(fields));
    readPrimaryProbe(fields, entry.key()).ifPresent(primaryProbes::add);
    fields.reportUnknownKeys();
    return group;
  }

  /**
   * Returns the probes that detect a database's primary, one for each group read so far that has a
   * {@code follows} setting.
   */
  List<Probe> primaryProbes() {
    return primaryProbes;
  }

  private Optional<Probe> readPrimaryProbe(Fields group, String groupName) {
    Node node = group.optionalValue("follows");
    if (node == null) {
      return Optional.empty();
    }
    Fields fields = Fields.of(node, "follows", problems);
    Probe.Primary probe =
        new Probe.Primary(
            groupName,
            new MonitorReader(problems).readFollowsCheck(fields),
            new Probe.Timing(
                fields.readDuration("interval", FOLLOWS_INTERVAL),
                fields.readDuration("timeout", FOLLOWS_TIMEOUT),
                Duration.ZERO));
    fields.reportUnknownKeys();

    return Optional.of(probe);
  }

  private @Nullable OutsideCheck readOutsideCheck(Fields group) {
    Node node = group.optionalValue("outside-check");
    if (node == null) {
      return null;
    }
    Fields fields = Fields.of(node, "outside-check", problems);
    Monitor.Check http = new CheckReader(problems).readHttpCheck(fields);
    Integer port = fields.readOptionalInteger("tcp");
    Duration interval = fields.readDuration("interval", OutsideCheck.DEFAULT_INTERVAL);
    Duration timeout = fields.readDuration("timeout", OutsideCheck.DEFAULT_TIMEOUT);
    OutsideCheck.OnFail onFail = fields.readEnum("on-fail", OutsideCheck.OnFail.MOVE);
    fields.reportUnknownKeys();
    if (fields.isReadable() && fields.has("http") == fields.has("tcp")) {
      problems.add(
          fields.place(), "outside-check needs exactly one check", "{tcp: 443}, or {http: URL}");
    }
    Monitor.Check check = port == null ? http : Monitor.Check.Tcp.connectOnly("127.0.0.1", port);
    return check == null ? null : new OutsideCheck(check, interval, timeout, onFail);
  }

  /**
   * Reads the resources of a group.
   *
   * @param overrides the map to which this method adds the options of each resource whose options
   *     differ from the group's
   */
  private List<Resource> readResources(
      Fields group,
      String groupName,
      ResourceOptions groupOptions,
      Map<String, ResourceOptions> overrides) {
    List<Resource> groupResources = new ArrayList<>();
    Node section = group.requiredValue("resources");
    if (section == null) {
      return groupResources;
    }
    String label = "the resources of group " + Problems.quote(groupName);
    Fields fields = Fields.of(section, label, problems);
    for (Fields.Entry entry : fields.entries()) {
      ResourceReader.@Nullable ParsedResource parsed = resourceReader.read(entry, groupOptions);
      names.declareResource(
          entry.key(), entry.place(), groupName, parsed == null ? null : parsed.resource());
      if (parsed != null) {
        groupResources.add(parsed.resource());
        if (!parsed.options().equals(groupOptions)) {
          overrides.put(entry.key(), parsed.options());
        }
      }
    }
    if (fields.entries().isEmpty() && fields.isReadable()) {
      problems.add(fields.place(), label + " must not be empty", "at least one resource");
    }
    return groupResources;
  }

  /**
   * Reads the meta-attributes of {@code defaults}, a group or a service: the stickiness, migration
   * threshold and failure timeout. A missing key keeps its inherited value.
   */
  static Meta readMetaAttributes(Fields fields, Meta inherited) {
    return new Meta(
        inherited.priority(),
        readStickiness(fields, inherited),
        fields.readScore("migration-threshold", inherited.migrationThreshold()),
        fields.readDuration("failure-timeout", inherited.failureTimeout()));
  }

  static Score readStickiness(Fields fields, Meta inherited) {
    return fields.readScore("resource-stickiness", inherited.resourceStickiness());
  }
}

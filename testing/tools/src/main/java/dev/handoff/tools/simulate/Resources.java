package dev.handoff.tools.simulate;

import dev.handoff.events.spec.GroupSpec.TargetRole;
import dev.handoff.events.spec.Meta;
import dev.handoff.importer.model.Agent;
import dev.handoff.importer.model.EffectiveMeta;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.model.Values;
import dev.handoff.placement.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Primitives and groups with the meta-attributes in force. */
final class Resources {

  /** A group, or a standalone primitive. */
  record Root(String id, int priority, List<CibResource> members, boolean group) {}

  private final Settings defaults;
  private final List<Root> roots = new ArrayList<>();
  private final Map<String, EffectiveMeta> metas = new HashMap<>();
  private final Cib cib;

  Resources(Cib cib) throws MalformedConfigurationException {
    this.defaults = cib.configuration().defaults().meta();
    this.cib = cib;
    for (Entry entry : cib.configuration().resources()) {
      cib.attempt(() -> roots.add(root(entry)));
    }
  }

  private Root root(Entry entry)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    EffectiveMeta meta = declare(entry, Settings.NONE);
    int priority = meta.score("priority").value();
    return switch (entry) {
      case Entry.Primitive primitive ->
          new Root(entry.id(), priority, List.of(resource(primitive, meta)), false);
      case Entry.Group group -> new Root(entry.id(), priority, members(group), true);
      case Entry.Clone clone -> throw new UnsupportedFeatureException("clone " + clone.id());
    };
  }

  private EffectiveMeta declare(Entry entry, Settings inherited)
      throws MalformedConfigurationException {
    EffectiveMeta meta = new EffectiveMeta("", inherited.withDefaults(defaults)).withChild(entry);
    if (metas.put(entry.id(), meta) != null) {
      throw new MalformedConfigurationException(
          entry.line(), 0, "two resources are called " + entry.id());
    }
    return meta;
  }

  private List<CibResource> members(Entry.Group group)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    for (String flag : List.of("ordered", "collocated")) {
      if (!group.meta().booleanValue(flag, true)) {
        throw new UnsupportedFeatureException("group %s with %s=false".formatted(group.id(), flag));
      }
    }
    // Pacemaker pins such a group to its node, and skips the steps that wait for the whole group.
    // Placement knows only unmanaged members.
    if (!meta(group.id()).isManaged()) {
      cib.refuse("unmanaged group " + group.id());
    }
    List<CibResource> members = new ArrayList<>();
    for (Entry.Primitive member : group.members()) {
      members.add(resource(member, declare(member, group.meta())));
    }
    return members;
  }

  private static CibResource resource(Entry.Primitive primitive, EffectiveMeta meta)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    String id = primitive.id();
    if (primitive.agent().equals(Agent.parse("remote"))) {
      throw new UnsupportedFeatureException("remote node " + id);
    }
    for (String name : List.of("remote-node", "container", "role_after_failure")) {
      if (meta.get(name) != null) {
        throw new UnsupportedFeatureException("resource %s with %s".formatted(id, name));
      }
    }
    if (meta.settings().value("restart-type", "").equalsIgnoreCase("restart")) {
      throw new UnsupportedFeatureException("resource %s with restart-type=restart".formatted(id));
    }
    if (meta.hasCloneRole()) {
      throw new UnsupportedFeatureException(
          "resource %s with the target-role of a clone".formatted(id));
    }
    Duration timeout = Values.parseInterval(id + ": failure-timeout", meta.get("failure-timeout"));
    Meta scores =
        new Meta(
            meta.score("priority").value(),
            meta.score("resource-stickiness"),
            meta.migrationThreshold(),
            Duration.ofSeconds(timeout.toSeconds()));
    TargetRole role = meta.isStopped() ? TargetRole.STOPPED : TargetRole.STARTED;
    Member.Settings settings =
        new Member.Settings(scores, meta.isManaged(), role, meta.isCritical(), Member.Stay.FREE);
    return new CibResource(id, primitive, settings, meta.settings().isTrue("maintenance"));
  }

  List<Root> roots() {
    return roots;
  }

  boolean has(String id) {
    return metas.containsKey(id);
  }

  EffectiveMeta meta(String id) {
    return metas.getOrDefault(id, new EffectiveMeta(id, Settings.NONE));
  }
}

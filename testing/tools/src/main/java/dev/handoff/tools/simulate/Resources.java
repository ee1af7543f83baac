package dev.handoff.tools.simulate;

import dev.handoff.events.spec.GroupSpec.TargetRole;
import dev.handoff.events.spec.Meta;
import dev.handoff.events.spec.Score;
import dev.handoff.importer.model.Agent;
import dev.handoff.importer.model.EffectiveMeta;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.model.Values;
import dev.handoff.placement.Member;
import dev.handoff.placement.PlacementConstraint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Primitives, groups and clones with the meta-attributes in force. */
final class Resources {

  /** A clone, a group, or a standalone primitive. A clone has the members of one instance. */
  record Root(String id, int priority, List<CibResource> members, boolean group) {}

  private final Settings defaults;
  private final List<Root> roots = new ArrayList<>();
  private final Map<String, EffectiveMeta> metas = new HashMap<>();
  private final CloneIndex clones;

  Resources(Cib cib) throws MalformedConfigurationException {
    this.defaults = cib.configuration().defaults().meta();
    this.clones = new CloneIndex(cib);
    for (Entry entry : cib.configuration().resources()) {
      cib.attempt(() -> roots.add(root(entry, Settings.NONE)));
    }
  }

  private Root root(Entry entry, Settings inherited)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    Settings own = entry.meta().withDefaults(inherited);
    EffectiveMeta meta = declare(entry, inherited);
    int priority = meta.score("priority").value();
    return switch (entry) {
      case Entry.Primitive primitive ->
          new Root(entry.id(), priority, List.of(resource(primitive, meta, false)), false);
      case Entry.Group group -> new Root(entry.id(), priority, members(group, own), true);
      case Entry.Clone clone -> {
        clones.add(clone, meta.settings());
        Settings sticky = Settings.of(Map.of("resource-stickiness", "1"), clone.line());
        Root instance =
            root(clone.clonedEntry(), meta.settings().without("ordered").withDefaults(sticky));
        yield new Root(entry.id(), priority, instance.members(), instance.group());
      }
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

  private List<CibResource> members(Entry.Group group, Settings meta)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    for (String flag : List.of("ordered", "collocated")) {
      if (!meta.booleanValue(flag, true)) {
        throw new UnsupportedFeatureException("group %s with %s=false".formatted(group.id(), flag));
      }
    }
    // Pacemaker pins an unmanaged group to its node, including the members that are managed.
    boolean pinned = !new EffectiveMeta(group.id(), meta).isManaged();
    List<CibResource> members = new ArrayList<>();
    for (Entry.Primitive member : group.members()) {
      members.add(resource(member, declare(member, meta), pinned));
    }
    return members;
  }

  private static CibResource resource(Entry.Primitive primitive, EffectiveMeta meta, boolean pinned)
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
            pinned && meta.isManaged() ? Score.INFINITY : meta.score("resource-stickiness"),
            meta.migrationThreshold(),
            Duration.ofSeconds(timeout.toSeconds()));
    TargetRole role = meta.isStopped() ? TargetRole.STOPPED : TargetRole.STARTED;
    Member.Settings settings =
        new Member.Settings(scores, meta.isManaged(), role, meta.isCritical(), Member.Stay.FREE);
    return new CibResource(id, primitive, settings, meta.settings().isTrue("maintenance"));
  }

  List<PlacementConstraint> unmanagedGroups() throws MalformedConfigurationException {
    List<PlacementConstraint> groups = new ArrayList<>();
    for (Root root : roots) {
      if (root.group()
          && !meta(root.id()).isManaged()
          && clones.all().stream().noneMatch(clone -> clone.id().equals(root.id()))) {
        groups.add(new PlacementConstraint.UnmanagedGroup(root.id()));
      }
    }
    return groups;
  }

  CloneIndex clones() {
    return clones;
  }

  List<Root> roots() {
    return roots;
  }

  /** Returns whether a resource or an instance of a clone has this id. */
  boolean has(String id) {
    return metas.containsKey(CloneIndex.withoutNumber(id)) || metas.containsKey(id);
  }

  EffectiveMeta meta(String id) {
    return metas.getOrDefault(id, new EffectiveMeta(id, Settings.NONE));
  }
}

package dev.handoff.controller.change;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.events.spec.Probe;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Service;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Describes the differences between two specs of a cluster. */
public final class SpecChanges {

  private SpecChanges() {}

  /** Returns one line for each change. It names keys and no values, which may be secret. */
  public static List<String> between(ClusterSpec before, ClusterSpec after) {
    List<String> changes = new ArrayList<>();
    changes.addAll(
        compare("node ", before.nodes(), after.nodes(), NodeSpec::name, SpecChanges::ofNode));
    changes.addAll(
        compare("pool ", before.pools(), after.pools(), PoolSpec::name, (_, _) -> List.of()));
    changes.addAll(
        compare("group ", before.groups(), after.groups(), GroupSpec::name, SpecChanges::ofGroup));
    changes.addAll(compare("", before.probes(), after.probes(), Probe::title, (_, _) -> List.of()));
    new Keys<>(before, after)
        .add("constraints", ClusterSpec::constraints)
        .add("heartbeat", spec -> spec.withLink(null).beat())
        .add("link", spec -> spec.beat().link())
        .add("self-fencing", ClusterSpec::selfFencing)
        .add("fence", ClusterSpec::fence)
        .add("limits", ClusterSpec::limits)
        .add("topic", ClusterSpec::topic)
        .changed
        .forEach(key -> changes.add(key + " changed"));
    if (changes.isEmpty()
        || !before.options().equals(after.options())
        || before.symmetric() != after.symmetric()) {
      changes.add("settings changed");
    }
    return changes;
  }

  private static List<String> ofNode(NodeSpec before, NodeSpec after) {
    return new Keys<>(before, after)
        .add("instance", NodeSpec::instance)
        .add("interface", NodeSpec::networkInterface)
        .add("attributes", NodeSpec::attributes)
        .changed;
  }

  private static List<String> ofGroup(GroupSpec before, GroupSpec after) {
    List<String> changes =
        compare("", before.resources(), after.resources(), Resource::name, SpecChanges::ofResource);
    Keys<GroupSpec> keys =
        new Keys<>(before, after)
            .add(
                "order of resources",
                group ->
                    group.resources().stream()
                        .map(Resource::name)
                        .filter(name ->
                            before.resource(name).isPresent() && after.resource(name).isPresent())
                        .toList())
            .add("priority", group -> group.meta().priority())
            .add("resource-stickiness", group -> group.meta().resourceStickiness())
            .add("migration-threshold", group -> group.meta().migrationThreshold())
            .add("failure-timeout", group -> group.meta().failureTimeout())
            .add("target-role", GroupSpec::targetRole)
            .add("managed", GroupSpec::managed)
            .add("overlap", GroupSpec::overlap)
            .add("outside-check", group -> Optional.ofNullable(group.outside()))
            .add("options of a resource", GroupSpec::own);
    changes.addAll(keys.changed);
    return changes;
  }

  private static List<String> ofResource(Resource before, Resource after) {
    if (!(before instanceof Service old && after instanceof Service next)) {
      return List.of();
    }
    return new Keys<>(old, next)
        .add("what it runs", Service::kind)
        .add("monitor", Service::monitors)
        .add("start-timeout", Service::startTimeout)
        .add("stop-timeout", Service::stopTimeout)
        .add("runs", Service::runs)
        .add("port", Service::port)
        .add("backup-check", Service::backupCheck)
        .changed;
  }

  /** Collects the keys in which two things differ. */
  private static final class Keys<T> {
    final List<String> changed = new ArrayList<>();
    private final T before;
    private final T after;

    Keys(T before, T after) {
      this.before = before;
      this.after = after;
    }

    Keys<T> add(String key, Function<T, @Nullable Object> value) {
      if (!Objects.equals(value.apply(before), value.apply(after))) {
        changed.add(key);
      }
      return this;
    }
  }

  private static <T> List<String> compare(
      String what,
      List<T> before,
      List<T> after,
      Function<T, String> name,
      BiFunction<T, T, List<String>> details) {
    Map<String, T> left = new LinkedHashMap<>();
    before.forEach(thing -> left.put(name.apply(thing), thing));
    List<String> changes = new ArrayList<>();
    for (T thing : after) {
      T old = left.remove(name.apply(thing));
      if (old == null) {
        changes.add(what + name.apply(thing) + " added");
      } else if (!old.equals(thing)) {
        List<String> keys = details.apply(old, thing);
        changes.add(
            what
                + name.apply(thing)
                + " changed"
                + (keys.isEmpty() ? "" : " (" + String.join(", ", keys) + ")"));
      }
    }
    left.keySet().forEach(gone -> changes.add(what + gone + " removed"));
    return changes;
  }
}

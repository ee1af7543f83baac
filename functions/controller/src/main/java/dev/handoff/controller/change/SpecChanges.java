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

  /**
   * Returns one line for each difference between two specs. The lines name the changed keys but not
   * their values, because values may be secret.
   */
  public static List<String> between(ClusterSpec before, ClusterSpec after) {
    List<String> changes = new ArrayList<>();
    changes.addAll(
        describeListChanges(
            "node ", before.nodes(), after.nodes(), NodeSpec::name, SpecChanges::changedNodeKeys));
    changes.addAll(
        describeListChanges(
            "pool ", before.pools(), after.pools(), PoolSpec::name, (_, _) -> List.of()));
    changes.addAll(
        describeListChanges(
            "group ",
            before.groups(),
            after.groups(),
            GroupSpec::name,
            SpecChanges::describeGroupChanges));
    changes.addAll(
        describeListChanges(
            "", before.probes(), after.probes(), Probe::title, (_, _) -> List.of()));
    new ChangedKeys<>(before, after)
        .addIfChanged("constraints", ClusterSpec::constraints)
        .addIfChanged("heartbeat", spec -> spec.withLink(null).beat())
        .addIfChanged("link", spec -> spec.beat().link())
        .addIfChanged("self-fencing", ClusterSpec::selfFencing)
        .addIfChanged("fence", ClusterSpec::fence)
        .addIfChanged("limits", ClusterSpec::limits)
        .addIfChanged("topic", ClusterSpec::topic)
        .changed
        .forEach(key -> changes.add(key + " changed"));
    if (changes.isEmpty()
        || !before.options().equals(after.options())
        || before.symmetric() != after.symmetric()) {
      changes.add("settings changed");
    }
    return changes;
  }

  private static List<String> changedNodeKeys(NodeSpec before, NodeSpec after) {
    return new ChangedKeys<>(before, after)
        .addIfChanged("instance", NodeSpec::instance)
        .addIfChanged("interface", NodeSpec::networkInterface)
        .addIfChanged("attributes", NodeSpec::attributes)
        .changed;
  }

  private static List<String> describeGroupChanges(GroupSpec before, GroupSpec after) {
    List<String> changes =
        describeListChanges(
            "",
            before.resources(),
            after.resources(),
            Resource::name,
            SpecChanges::changedResourceKeys);
    ChangedKeys<GroupSpec> keys =
        new ChangedKeys<>(before, after)
            .addIfChanged(
                "order of resources",
                group ->
                    group.resources().stream()
                        .map(Resource::name)
                        .filter(name ->
                            before.resource(name).isPresent() && after.resource(name).isPresent())
                        .toList())
            .addIfChanged("priority", group -> group.meta().priority())
            .addIfChanged("resource-stickiness", group -> group.meta().resourceStickiness())
            .addIfChanged("migration-threshold", group -> group.meta().migrationThreshold())
            .addIfChanged("failure-timeout", group -> group.meta().failureTimeout())
            .addIfChanged("target-role", GroupSpec::targetRole)
            .addIfChanged("managed", GroupSpec::managed)
            .addIfChanged("overlap", GroupSpec::overlap)
            .addIfChanged("outside-check", group -> Optional.ofNullable(group.outside()))
            .addIfChanged("options of a resource", GroupSpec::own);
    changes.addAll(keys.changed);
    return changes;
  }

  private static List<String> changedResourceKeys(Resource before, Resource after) {
    if (!(before instanceof Service old && after instanceof Service next)) {
      return List.of();
    }
    return new ChangedKeys<>(old, next)
        .addIfChanged("what it runs", Service::kind)
        .addIfChanged("monitor", Service::monitors)
        .addIfChanged("start-timeout", Service::startTimeout)
        .addIfChanged("stop-timeout", Service::stopTimeout)
        .addIfChanged("runs", Service::runs)
        .addIfChanged("port", Service::port)
        .addIfChanged("backup-check", Service::backupCheck)
        .changed;
  }

  /**
   * Collects the names of the spec keys whose values differ between two versions of an object, such
   * as a node or a group.
   */
  private static final class ChangedKeys<T> {
    final List<String> changed = new ArrayList<>();
    private final T before;
    private final T after;

    ChangedKeys(T before, T after) {
      this.before = before;
      this.after = after;
    }

    ChangedKeys<T> addIfChanged(String key, Function<T, @Nullable Object> valueOf) {
      if (!Objects.equals(valueOf.apply(before), valueOf.apply(after))) {
        changed.add(key);
      }
      return this;
    }
  }

  private static <T> List<String> describeListChanges(
      String prefix,
      List<T> before,
      List<T> after,
      Function<T, String> nameOf,
      BiFunction<T, T, List<String>> describeDetails) {
    Map<String, T> unmatched = new LinkedHashMap<>();
    before.forEach(item -> unmatched.put(nameOf.apply(item), item));
    List<String> changes = new ArrayList<>();
    for (T item : after) {
      T old = unmatched.remove(nameOf.apply(item));
      if (old == null) {
        changes.add(prefix + nameOf.apply(item) + " added");
      } else if (!old.equals(item)) {
        List<String> keys = describeDetails.apply(old, item);
        changes.add(
            prefix
                + nameOf.apply(item)
                + " changed"
                + (keys.isEmpty() ? "" : " (" + String.join(", ", keys) + ")"));
      }
    }
    unmatched.keySet().forEach(removedName -> changes.add(prefix + removedName + " removed"));
    return changes;
  }
}

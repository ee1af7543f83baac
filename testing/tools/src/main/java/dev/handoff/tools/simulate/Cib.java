package dev.handoff.tools.simulate;

import dev.handoff.importer.cib.Element;
import dev.handoff.importer.model.ClusterProperties;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.IgnoredSetting.Effect;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.importer.model.Values;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A document, its configuration, and the reasons why it cannot be placed. */
record Cib(Element root, Configuration configuration, Instant now, Set<String> refusals) {

  /** Returns the cluster properties. */
  Settings options() {
    return configuration.defaults().properties();
  }

  /** Returns a boolean property that is true by default, and that Pacemaker 3.0 renamed. */
  boolean isOn(String newName) {
    String old = options().value(ClusterProperties.oldName(newName), "true");
    return Values.isTrue(options().value(newName, old));
  }

  boolean fencing() {
    return isOn("fencing-enabled");
  }

  Stream<Entry.Primitive> primitives() {
    return configuration.resources().stream().flatMap(Entry::primitives);
  }

  boolean hasFenceDevice() {
    return primitives().anyMatch(p -> p.agent().standard().equalsIgnoreCase("stonith"));
  }

  boolean hasOrIgnoresQuorum() {
    return Values.isTrue(root.get("have-quorum"))
        || options().value("no-quorum-policy", "").equalsIgnoreCase("ignore");
  }

  /** Returns whether a lost node can be fenced. The simulation assumes that fencing succeeds. */
  boolean fencesLostNodes() {
    return fencing() && hasOrIgnoresQuorum() && hasFenceDevice();
  }

  /** Returns an operation's settings with their defaults; only the defaults for null. */
  Settings settings(Entry.@Nullable Operation operation) {
    refuseIgnored(Effect.OPERATIONS);
    Settings defaults = configuration.defaults().operations();
    return operation == null ? defaults : operation.settings().withDefaults(defaults);
  }

  /** Reads one part of the document. */
  interface Part {
    void read() throws MalformedConfigurationException, UnsupportedFeatureException;
  }

  /** Reads a part. If it is unsupported, records why, so that all reasons are reported at once. */
  void attempt(Part part) throws MalformedConfigurationException {
    try {
      part.read();
    } catch (UnsupportedFeatureException e) {
      refuse(e.reason());
    }
  }

  void refuse(String reason) {
    refusals.add(reason);
  }

  /** Refuses the parts with this effect that the configuration does not hold. */
  void refuseIgnored(Effect effect) {
    configuration.ignoredSettings().stream()
        .filter(part -> part.effect() == effect)
        .forEach(part -> refuse(part.item() + " (" + part.reason() + ")"));
  }
}

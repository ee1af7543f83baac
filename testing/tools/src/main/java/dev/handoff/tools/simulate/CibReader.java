package dev.handoff.tools.simulate;

import dev.handoff.config.TextFiles;
import dev.handoff.importer.cib.ConfigurationReader;
import dev.handoff.importer.cib.Element;
import dev.handoff.importer.cib.XmlTree;
import dev.handoff.importer.model.ClusterProperties;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.IgnoredSetting.Effect;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.Policy;
import dev.handoff.placement.Unit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Converts a CIB into a placement problem. It rejects unsupported features by name and never
 * guesses.
 */
public final class CibReader {

  private CibReader() {}

  /**
   * Reads a CIB file.
   *
   * @param now the time to use if the CIB has no {@code execution-date}
   */
  public static Reading read(Path file, Instant now) {
    try {
      return read(XmlTree.read(TextFiles.read(file)), now);
    } catch (MalformedConfigurationException e) {
      return new Reading.Invalid(e.describe());
    } catch (IOException e) {
      return new Reading.Invalid(TextFiles.describeFailure(e));
    }
  }

  /** Reads a CIB document. */
  public static Reading read(String document, Instant now) {
    try {
      return read(XmlTree.read(document), now);
    } catch (MalformedConfigurationException e) {
      return new Reading.Invalid(e.describe());
    }
  }

  private static Reading read(Element root, Instant now) {
    Set<String> refusals = new LinkedHashSet<>();
    Reading reading;
    try {
      reading = parse(root, now, refusals);
    } catch (MalformedConfigurationException e) {
      reading = new Reading.Invalid(e.describe());
    }
    return refusals.isEmpty() ? reading : new Reading.Unsupported(String.join("; ", refusals));
  }

  /** Reads as much as it can, and adds each feature that it leaves out to the refusals. */
  static Reading.Understood parse(Element root, Instant now, Set<String> refusals)
      throws MalformedConfigurationException {
    if (!root.hasName("cib")) {
      throw new MalformedConfigurationException(
          "the root element is <%s>, not <cib>".formatted(root.name()));
    }
    Configuration configuration = ConfigurationReader.read(root, ZoneId.systemDefault());
    Instant date = Numbers.readTime(root, "execution-date");
    Cib cib = new Cib(root, configuration, date == null ? now : date, refusals);
    cib.refuseIgnored(Effect.PLACEMENT);
    CibNodes nodes = new CibNodes(cib);
    Resources resources = new Resources(cib);
    List<Unit> units = new Observations(cib, nodes, resources).units();
    List<PlacementConstraint> constraints =
        new ArrayList<>(new NodeHealthScores(cib, nodes, resources).constraints());
    constraints.addAll(new CibConstraints(cib, nodes, resources).placementConstraints());
    return new Reading.Understood(
        new PlacementProblem(cib.now(), policy(cib), nodes.candidates(), units, constraints),
        cib.options().values().keySet().stream()
            .filter(name -> !ClusterProperties.isKnown(name))
            .toList());
  }

  private static Policy policy(Cib cib) throws MalformedConfigurationException {
    Settings options = cib.options();
    if (!options.value("placement-strategy", "default").equals("default")) {
      cib.refuse("placement-strategy " + options.value("placement-strategy", ""));
    }
    if (options.booleanValue("shutdown-lock", false)) {
      cib.refuse("shutdown-lock");
    }
    if (options.booleanValue("maintenance-mode", false)) {
      cib.refuse("maintenance-mode");
    }
    // If fencing is enabled but nothing can fence, Pacemaker manages nothing.
    if (cib.fencing() && !cib.hasFenceDevice() && !options.isTrue("have-watchdog")) {
      cib.refuse("fencing without a fence device");
    }
    if (!cib.hasOrIgnoresQuorum()) {
      cib.refuse("the cluster has no quorum");
    }
    return new Policy(
        options.booleanValue("symmetric-cluster", true),
        options.booleanValue("stop-all-resources", false));
  }
}

package dev.handoff.pacemaker.simulate;

import dev.handoff.pacemaker.cib.Element;
import dev.handoff.pacemaker.cib.InvalidCib;
import dev.handoff.pacemaker.cib.Values;
import dev.handoff.pacemaker.cib.XmlTree;
import dev.handoff.placement.PlacementConstraint;
import dev.handoff.placement.PlacementProblem;
import dev.handoff.placement.Policy;
import dev.handoff.placement.Policy.Quorum;
import dev.handoff.placement.Unit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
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
      return read(XmlTree.read(file), now);
    } catch (InvalidCib e) {
      return new Reading.Invalid(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return new Reading.Invalid("cannot be read: " + e);
    }
  }

  /** Reads a CIB document. */
  public static Reading read(byte[] document, Instant now) {
    try {
      return read(XmlTree.read(document), now);
    } catch (InvalidCib e) {
      return new Reading.Invalid(String.valueOf(e.getMessage()));
    }
  }

  private static Reading read(Element root, Instant now) {
    Set<String> refusals = new LinkedHashSet<>();
    Reading reading;
    try {
      reading = parse(root, now, refusals);
    } catch (InvalidCib e) {
      reading = new Reading.Invalid(String.valueOf(e.getMessage()));
    }
    return refusals.isEmpty() ? reading : new Reading.Unsupported(String.join("; ", refusals));
  }

  private static Reading parse(Element root, Instant now, Set<String> refusals) throws InvalidCib {
    if (!root.is("cib")) {
      throw new InvalidCib("the root element is <%s>, not <cib>".formatted(root.name()));
    }
    Element configuration = root.child("configuration");
    if (configuration == null) {
      throw new InvalidCib("there is no <configuration>");
    }
    Instant date = Values.epoch("execution-date", root.get("execution-date"));
    Cib cib = new Cib(root, configuration, date == null ? now : date, refusals);
    Nodes nodes = new Nodes(cib);
    Resources resources = new Resources(cib);
    List<Unit> units = new Observations(cib, nodes, resources).units();
    List<PlacementConstraint> constraints =
        new ArrayList<>(new Health(cib, nodes, resources).constraints());
    constraints.addAll(new Constraints(cib, nodes, resources).placementConstraints());
    constraints.addAll(resources.clones().all());
    return new Reading.Understood(
        new PlacementProblem(
            cib.now(), policy(cib, resources), nodes.candidates(), units, constraints),
        cib.options().unknown());
  }

  private static Policy policy(Cib cib, Resources resources) throws InvalidCib {
    Options options = cib.options();
    if (!options.get("placement-strategy", "default").equals("default")) {
      cib.refuse("placement-strategy " + options.get("placement-strategy", ""));
    }
    if (options.isOn("shutdown-lock", false)) {
      cib.refuse("shutdown-lock");
    }
    // If fencing is enabled but nothing can fence, Pacemaker manages nothing.
    boolean fencingUnavailable = options.fencing() && !resources.canFence();
    return new Policy(
        options.isOn("symmetric-cluster", true),
        fencingUnavailable || options.isOn("maintenance-mode", false),
        options.isOn("stop-all-resources", false),
        quorum(cib));
  }

  private static Quorum quorum(Cib cib) {
    String policy = cib.options().get("no-quorum-policy", "stop").toLowerCase(Locale.ROOT);
    if (Values.isTrue(cib.root().get("have-quorum"))) {
      return Quorum.HELD;
    }
    return switch (policy) {
      case "ignore" -> Quorum.HELD;
      case "freeze" -> Quorum.LOST_FREEZE;
      case "suicide", "fence" -> {
        if (cib.options().fencing()) {
          cib.refuse("no-quorum-policy " + policy);
        }
        yield Quorum.LOST_STOP;
      }
      default -> Quorum.LOST_STOP;
    };
  }
}

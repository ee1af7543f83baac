package dev.handoff.tools.simulate;

import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.ConfiguredConstraint.Colocation;
import dev.handoff.importer.model.ConfiguredConstraint.Location;
import dev.handoff.importer.model.ConfiguredConstraint.Order;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.placement.PlacementConstraint;
import java.util.ArrayList;
import java.util.List;

/** Converts the constraints. As in Pacemaker, those that name something unknown have no effect. */
record CibConstraints(Cib cib, CibNodes nodes, Resources resources) {

  List<PlacementConstraint> placementConstraints() throws MalformedConfigurationException {
    List<String> tags =
        cib.root()
            .selfAndDescendants()
            .filter(e -> e.hasName("tag") || e.hasName("template"))
            .map(e -> e.get("id", ""))
            .toList();
    List<PlacementConstraint> all = new ArrayList<>();
    for (ConfiguredConstraint constraint : cib.configuration().constraints()) {
      try {
        if (constraint.resourceIds().stream().anyMatch(tags::contains)) {
          throw new UnsupportedFeatureException("it names a tag or a template");
        }
        for (ConfiguredConstraint pair : constraint.expandToPairs()) {
          add(pair, all);
        }
      } catch (UnsupportedFeatureException e) {
        cib.refuse(constraint.describe() + ": " + e.reason());
      }
    }
    return all;
  }

  private void add(ConfiguredConstraint constraint, List<PlacementConstraint> all)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    constraint.requireSupported();
    boolean known = constraint.resourceIds().stream().allMatch(resources::has);
    if (constraint instanceof Location location && !location.isIgnoredByPacemaker()) {
      all.addAll(new CibLocations(nodes, resources).read(location));
    } else if (known && constraint instanceof Colocation c && c.score().value() != 0) {
      boolean influence =
          c.settings().booleanValue("influence", resources.meta(c.resource()).isCritical());
      all.add(
          new PlacementConstraint.Colocation(
              c.id(), c.resource(), c.primaryResource(), c.score(), influence));
    } else if (known && constraint instanceof Order o) {
      boolean symmetrical = o.settings().booleanValue("symmetrical", true);
      all.add(
          new PlacementConstraint.Order(o.id(), o.first(), o.then(), !o.isOptional(), symmetrical));
    }
  }
}

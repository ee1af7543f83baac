package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportResult;
import dev.handoff.importer.draft.LinkDraft;
import dev.handoff.importer.draft.Remark;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.draft.SpecWriter;
import dev.handoff.importer.draft.TargetCloud;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.ConfiguredConstraint;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.IgnoredSetting;
import dev.handoff.importer.model.IgnoredSetting.Effect;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts a Pacemaker configuration into a spec. */
public final class PacemakerImport {
  private PacemakerImport() {}

  /**
   * Converts a Pacemaker configuration, and returns the spec with the remarks for the operator.
   *
   * @param cloud the cloud to write placeholders for, or null to infer it from the resource agents
   * @throws MalformedConfigurationException if a value is malformed, or if no resource can be
   *     carried over
   */
  public static ImportResult convert(
      Configuration input, @Nullable TargetCloud cloud, Remarks remarks, String specName)
      throws MalformedConfigurationException {
    Configuration configuration = MetaAttributes.withObsoleteDefaults(input);
    reportIgnoredSettingsAndAgents(configuration, remarks);
    Conversion conversion =
        Conversion.start(
            configuration,
            cloud == null ? TargetCloud.inferFromAgents(configuration.resources()) : cloud,
            remarks);
    Layout layout = new Layout(configuration, remarks);
    List<Dependencies.Dependency> dependencies = Dependencies.findAll(layout);
    Probes probes = new Probes(conversion);
    new RepeatedColocations(layout, remarks).convert();
    new AddressPairs(layout, remarks).mergeAll();
    new Clones(conversion, layout, probes).convert();
    layout.reportAffectedColocations(remarks);
    MetaAttributes meta = new MetaAttributes(conversion);
    Groups groups = new Groups(conversion, meta, layout);
    for (Entry entry : layout.entries()) {
      groups.convertToGroup(entry);
    }
    if (groups.fieldsByGroupName().isEmpty()) {
      throw remarks.nothingToImportError();
    }
    groups.reportOverlayAddresses();
    new LateAddresses(conversion, layout).report();
    remarks.setSubject("");
    Map<String, List<Field>> nodes =
        new Nodes(conversion).convertToFieldsByName(probes.fieldsByAttribute().keySet());
    List<Field> topLevelFields = buildTopLevelFields(conversion, meta);
    String protection = new FencingAndQuorum(conversion).convert(layout, nodes.size());
    if (groups.fieldsByGroupName().size() > 1) {
      conversion.addGroupOrderNote();
    }
    Constraints constraints =
        new Constraints(conversion, layout, probes.fieldsByAttribute().keySet());
    for (ConfiguredConstraint constraint : layout.constraints()) {
      constraints.add(constraint);
    }
    Dependencies.handleMissingDependencies(dependencies, layout, conversion, groups);
    SpecWriter writer = new SpecWriter(specName, "Pacemaker", remarks, conversion.names());
    writer.writeTopLevelFields(topLevelFields);
    writer.writeTopLevelYaml(protection);
    writer.writePeerLink(LinkDraft.forNodes(nodes.size()));
    writer.writeSection("nodes", nodes);
    writer.writeSection("groups", groups.fieldsByGroupName());
    writer.writeConstraints(constraints.toYamlLines());
    writer.writeSection("probes", probes.fieldsByAttribute());
    return writer.buildResult();
  }

  private static List<Field> buildTopLevelFields(Conversion conversion, MetaAttributes meta)
      throws MalformedConfigurationException {
    Properties properties = new Properties(conversion);
    List<Field> defaults = new ArrayList<>(meta.convertDefaults());
    defaults.addAll(properties.convertResourceDefaults());
    List<Field> topLevelFields = new ArrayList<>(List.of(properties.convertClusterName()));
    topLevelFields.addAll(properties.convertRemainingProperties());
    topLevelFields.add(Field.of("defaults", defaults));
    conversion.reportOperationDefaults();
    return topLevelFields;
  }

  private static void reportIgnoredSettingsAndAgents(Configuration configuration, Remarks remarks) {
    for (IgnoredSetting ignored : configuration.ignoredSettings()) {
      remarks
          .setSubject(ignored.subject())
          .add(
              ignored.effect() != Effect.NONE ? Remark.Kind.LEFT_OUT : Remark.Kind.NOT_NEEDED,
              ignored.line(),
              ignored.item(),
              ignored.reason());
    }
    remarks.setSubject("");
    configuration.resources().stream()
        .flatMap(Entry::primitives)
        .filter(p -> p.agent().standard().matches("ocf|stonith"))
        .forEach(p ->
            remarks.reportIfUnsupportedCloud(
                p.line(), p.id() + " (" + p.agent() + ")", p.agent().type()));
  }
}

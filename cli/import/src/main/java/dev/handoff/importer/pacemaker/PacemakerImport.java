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
   * Converts a configuration.
   *
   * @param cloud the cloud to write placeholders for; null to infer it from the agents
   * @throws MalformedConfigurationException if a value is malformed, or if no resource can be
   *     carried over
   */
  public static ImportResult convert(
      Configuration input, @Nullable TargetCloud cloud, Remarks remarks, String specName)
      throws MalformedConfigurationException {
    Configuration from = MetaAttributes.withObsoleteDefaults(input);
    reportUnread(from, remarks);
    Conversion conversion =
        Conversion.start(from, cloud == null ? TargetCloud.of(from.resources()) : cloud, remarks);
    Layout layout = new Layout(from, remarks);
    List<Dependencies.Need> needs = Dependencies.of(layout);
    Probes probes = new Probes(conversion);
    new RepeatedColocations(layout, remarks).convert();
    new AddressPairs(layout, remarks).merge();
    new Clones(conversion, layout, probes).convert();
    layout.reportRegrouped(remarks);
    MetaAttributes meta = new MetaAttributes(conversion);
    Groups groups = new Groups(conversion, meta, layout);
    for (Entry entry : layout.entries()) {
      groups.add(entry);
    }
    if (groups.byName().isEmpty()) {
      throw remarks.nothingToImport();
    }
    groups.reportOverlayAddresses();
    remarks.about("");
    Map<String, List<Field>> nodes = new Nodes(conversion).byName(probes.byAttribute().keySet());
    List<Field> head = head(conversion, meta);
    if (groups.byName().size() > 1) {
      conversion.noteGroupOrder();
    }
    Constraints constraints = new Constraints(conversion, layout, probes.byAttribute().keySet());
    for (ConfiguredConstraint constraint : layout.constraints()) {
      constraints.add(constraint);
    }
    Dependencies.mark(needs, layout, conversion, groups);
    SpecWriter text = new SpecWriter(specName, "Pacemaker", remarks, conversion.names());
    text.head(head);
    text.link(LinkDraft.forNodes(nodes.size()));
    text.section("nodes", nodes);
    text.section("groups", groups.byName());
    text.constraints(constraints.lines());
    text.section("probes", probes.byAttribute());
    return text.result();
  }

  private static List<Field> head(Conversion conversion, MetaAttributes meta)
      throws MalformedConfigurationException {
    Properties properties = new Properties(conversion);
    List<Field> defaults = new ArrayList<>(meta.defaults());
    defaults.addAll(properties.defaults());
    List<Field> head = new ArrayList<>(List.of(properties.cluster()));
    head.addAll(properties.head());
    head.add(Field.of("defaults", defaults));
    conversion.reportOperationDefaults();
    return head;
  }

  private static void reportUnread(Configuration from, Remarks remarks) {
    for (IgnoredSetting unread : from.unread()) {
      remarks
          .about(unread.subject())
          .add(
              unread.effect() != Effect.NONE ? Remark.Kind.LEFT_OUT : Remark.Kind.NOT_NEEDED,
              unread.line(),
              unread.what(),
              unread.why());
    }
    remarks.about("");
    from.resources().stream()
        .flatMap(Entry::primitives)
        .filter(p -> p.agent().standard().matches("ocf|stonith"))
        .forEach(p ->
            remarks.unsupportedCloud(p.line(), p.id() + " (" + p.agent() + ")", p.agent().type()));
  }
}

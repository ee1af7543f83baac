package dev.handoff.importer.pcs;

import dev.handoff.importer.model.ConfigurationBuilder;
import dev.handoff.importer.model.ConfiguredConstraint.Kind;
import dev.handoff.importer.model.ConfiguredConstraint.ResourceSet;
import dev.handoff.importer.model.ConfiguredConstraint.SetConstraint;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import dev.handoff.importer.model.Settings.Setting;
import dev.handoff.importer.pcs.PcsPairs.AnnotatedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads set constraints as {@code pcs config} prints them. */
final class PcsSets {

  private final ConfigurationBuilder builder;

  PcsSets(ConfigurationBuilder builder) {
    this.builder = builder;
  }

  /**
   * Reads set constraints that pcs prints on one line each, such as {@code set A B sequential=false
   * (id:x) set C (id:y) setoptions score=50 (id:z)}.
   */
  void readSingleLineConstraints(PcsLine heading, Kind kind)
      throws MalformedConfigurationException {
    for (PcsLine line : heading.children()) {
      AnnotatedText annotated = PcsPairs.extractAnnotations(line.text(), line.line());
      List<ResourceSet> sets = new ArrayList<>();
      Map<String, Setting> options = new LinkedHashMap<>();
      List<String> members = new ArrayList<>();
      Map<String, Setting> setSettings = new LinkedHashMap<>();
      boolean isInsideSet = true;
      List<String> words = new ArrayList<>(PcsPairs.splitIntoWords(annotated.text(), line));
      words.add("set");
      for (String word : words) {
        if (word.equals("set") || word.equals("setoptions")) {
          if (!members.isEmpty()) {
            sets.add(new ResourceSet(members, new Settings(setSettings)));
          }
          members.clear();
          setSettings.clear();
          isInsideSet = word.equals("set");
        } else if (word.indexOf('=') > 0) {
          PcsPairs.parsePairsInto(word, line, isInsideSet ? setSettings : options);
        } else if (isInsideSet) {
          members.add(word);
        } else {
          throw line.syntaxError("set name … setoptions name=value …");
        }
      }
      // Use the last "(id:…)" of the line as the constraint's ID, because the earlier IDs belong to
      // the resource sets.
      String text = line.text();
      int lastIdStart = text.lastIndexOf("(id:");
      String id = lastIdStart < 0 ? "" : text.substring(lastIdStart + 4).replaceFirst("\\).*", "");
      addSetConstraint(line, id, kind, sets, options);
    }
  }

  /**
   * Reads a set constraint that pcs prints as a heading, followed by one nested block for each
   * resource set.
   */
  void readMultiLineConstraint(PcsLine heading, Kind kind) throws MalformedConfigurationException {
    List<ResourceSet> sets = new ArrayList<>();
    Map<String, Setting> options = new LinkedHashMap<>();
    for (PcsLine child : heading.children()) {
      if (child.label().equals("Resource Set")) {
        sets.add(readResourceSet(child));
      } else {
        PcsPairs.parsePairsInto(child.text(), child, options);
      }
    }
    addSetConstraint(heading, heading.textAfterLabel(), kind, sets, options);
  }

  private static ResourceSet readResourceSet(PcsLine heading)
      throws MalformedConfigurationException {
    List<String> members = new ArrayList<>();
    Map<String, Setting> setSettings = new LinkedHashMap<>();
    for (PcsLine child : heading.children()) {
      if (child.label().equals("Resources")) {
        for (String name : child.textAfterLabel().split(",", -1)) {
          members.add(name.strip().replaceAll("^'|'$", ""));
        }
      } else {
        PcsPairs.parsePairsInto(child.text(), child, setSettings);
      }
    }
    return new ResourceSet(members, new Settings(setSettings));
  }

  private void addSetConstraint(
      PcsLine line, String id, Kind kind, List<ResourceSet> sets, Map<String, Setting> options)
      throws MalformedConfigurationException {
    if (sets.stream().mapToInt(set -> set.members().size()).sum() < 2) {
      throw line.syntaxError("a constraint of two resources or more");
    }
    builder.addConstraint(new SetConstraint(id, line.line(), kind, sets, new Settings(options)));
  }
}

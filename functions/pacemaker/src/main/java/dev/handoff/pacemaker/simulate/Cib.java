package dev.handoff.pacemaker.simulate;

import dev.handoff.pacemaker.cib.Element;
import dev.handoff.pacemaker.cib.InvalidCib;
import dev.handoff.pacemaker.cib.References;
import dev.handoff.pacemaker.cib.Values;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The document and the state that its readers share. */
final class Cib {

  private final Element root;
  private final Element configuration;
  private final Instant now;
  private final References references;
  private final Attributes attributes;
  private final Options options;
  private final Set<String> refusals;

  Cib(Element root, Element configuration, Instant now, Set<String> refusals) throws InvalidCib {
    this.refusals = refusals;
    this.root = root;
    this.configuration = configuration;
    this.now = now;
    this.references = new References(root);
    this.attributes = new Attributes(references, refusals);
    this.options = new Options(this);
  }

  Element root() {
    return root;
  }

  /** Returns a configuration section; empty if it is missing. */
  Element section(String name) {
    Element section = configuration.child(name);
    return section == null ? new Element(name, java.util.Map.of()) : section;
  }

  @Nullable Element status() {
    return root.child("status");
  }

  Instant now() {
    return now;
  }

  References references() {
    return references;
  }

  Attributes attributes() {
    return attributes;
  }

  Options options() {
    return options;
  }

  /** Reads one part of the document. */
  interface Part {
    void read() throws InvalidCib, UnsupportedCib;
  }

  /** Reads a part. If it is unsupported, records why, so that all reasons are reported at once. */
  void attempt(Part part) throws InvalidCib {
    try {
      part.read();
    } catch (UnsupportedCib e) {
      refuse(String.valueOf(e.getMessage()));
    }
  }

  void refuse(String reason) {
    refusals.add(reason);
  }

  /** Returns whether a lost node can be fenced. The simulation assumes that fencing succeeds. */
  boolean fencesLostNodes() {
    return options.fencing()
        && (Values.isTrue(root.get("have-quorum"))
            || options.get("no-quorum-policy", "").equals("ignore"))
        && section("resources").all().anyMatch(e -> e.get("class", "").equals("stonith"));
  }
}

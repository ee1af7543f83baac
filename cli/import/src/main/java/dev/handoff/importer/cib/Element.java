package dev.handoff.importer.cib;

import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.Settings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An XML element. Text content is dropped, because a CIB has none. */
public final class Element {

  private final String name;
  private final int line;
  private final Map<String, String> attributes;
  private final List<Element> children = new ArrayList<>(0);

  /**
   * Creates an element read from a file.
   *
   * @param line 1-based line number
   */
  public Element(String name, int line, Map<String, String> attributes) {
    this.name = name;
    this.line = line;
    this.attributes = new LinkedHashMap<>(attributes);
  }

  public String name() {
    return name;
  }

  /** Returns the line number. */
  public int line() {
    return line;
  }

  public boolean hasName(String expectedName) {
    return name.equals(expectedName);
  }

  public @Nullable String get(String attribute) {
    return attributes.get(attribute);
  }

  public String get(String attribute, String defaultValue) {
    return attributes.getOrDefault(attribute, defaultValue);
  }

  /** Returns the XML attributes as settings, each with this element's line number. */
  public Settings settings() {
    return Settings.of(attributes, line);
  }

  /**
   * Returns the value of a mandatory attribute.
   *
   * @throws MalformedConfigurationException if the attribute is absent or empty
   */
  public String requireAttribute(String attribute) throws MalformedConfigurationException {
    String value = get(attribute, "");
    if (value.isEmpty()) {
      throw new MalformedConfigurationException(
          line, 0, "<%s> has no %s".formatted(name, attribute));
    }
    return value;
  }

  public void addChild(Element child) {
    children.add(child);
  }

  public List<Element> children() {
    return children;
  }

  public List<Element> children(String childName) {
    return children.stream().filter(child -> child.hasName(childName)).toList();
  }

  public @Nullable Element findChild(String childName) {
    for (Element child : children) {
      if (child.hasName(childName)) {
        return child;
      }
    }
    return null;
  }

  /** Returns this element and its descendants. */
  public Stream<Element> selfAndDescendants() {
    return Stream.concat(Stream.of(this), children.stream().flatMap(Element::selfAndDescendants));
  }
}

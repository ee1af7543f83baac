package dev.handoff.pacemaker.cib;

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

  public Element(String name, Map<String, String> attributes) {
    this(name, 0, attributes);
  }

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

  /** Returns the line number, or 0 if the element is not from a file. */
  public int line() {
    return line;
  }

  public boolean is(String other) {
    return name.equals(other);
  }

  public @Nullable String get(String attribute) {
    return attributes.get(attribute);
  }

  public String get(String attribute, String otherwise) {
    return attributes.getOrDefault(attribute, otherwise);
  }

  public Map<String, String> attributes() {
    return attributes;
  }

  /** Returns the {@code id} attribute, which almost every CIB element needs. */
  public String id() throws InvalidCib {
    String id = get("id");
    if (id == null || id.isEmpty()) {
      throw new InvalidCib("<%s> has no id".formatted(name));
    }
    return id;
  }

  public void add(Element child) {
    children.add(child);
  }

  public List<Element> children() {
    return children;
  }

  public List<Element> children(String childName) {
    return children.stream().filter(child -> child.is(childName)).toList();
  }

  public @Nullable Element child(String childName) {
    for (Element child : children) {
      if (child.is(childName)) {
        return child;
      }
    }
    return null;
  }

  /** Returns this element and its descendants. */
  public Stream<Element> all() {
    return Stream.concat(Stream.of(this), children.stream().flatMap(Element::all));
  }
}

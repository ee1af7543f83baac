package dev.handoff.importer.cib;

import dev.handoff.importer.model.MalformedConfigurationException;
import java.util.HashMap;
import java.util.Map;

/**
 * Resolves {@code id-ref} attributes, with which a CIB element refers to an element that is defined
 * elsewhere.
 */
final class References {

  private final Map<String, Element> byId = new HashMap<>();

  References(Element cib) {
    cib.selfAndDescendants()
        .forEach(element -> {
          String id = element.get("id");
          if (id != null) {
            byId.putIfAbsent(element.name() + " " + id, element);
          }
        });
  }

  /**
   * Returns the element of the same tag name that this element's {@code id-ref} refers to, or the
   * element itself if it has no {@code id-ref}.
   */
  Element resolveIdRef(Element element) throws MalformedConfigurationException {
    String reference = element.get("id-ref");
    if (reference == null) {
      return element;
    }
    Element target = byId.get(element.name() + " " + reference);
    if (target == null) {
      throw new MalformedConfigurationException(
          element.line(),
          0,
          "<%s id-ref=\"%s\"> refers to nothing".formatted(element.name(), reference));
    }
    return target;
  }
}

package dev.handoff.importer.cib;

import dev.handoff.importer.model.MalformedConfigurationException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads an XML file into a tree. The input is untrusted, so document types, entities, and documents
 * too large or too deep for a CIB are rejected.
 */
public final class XmlTree {

  private static final int MAX_ELEMENTS = 400_000;
  private static final int MAX_DEPTH = 64;

  private XmlTree() {}

  /**
   * Parses an XML document, and returns its root element.
   *
   * @throws MalformedConfigurationException if the document is empty, too deep or not well-formed
   */
  public static Element read(String document) throws MalformedConfigurationException {
    if (document.isEmpty()) {
      throw new MalformedConfigurationException("the file is empty");
    }
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
    try {
      XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(document));
      return readElementTree(reader);
    } catch (XMLStreamException e) {
      throw notWellFormedError(e);
    }
  }

  private static MalformedConfigurationException notWellFormedError(XMLStreamException cause) {
    Location position = cause.getLocation();
    MalformedConfigurationException error =
        position == null
            ? new MalformedConfigurationException("not well-formed XML")
            : new MalformedConfigurationException(
                Math.max(0, position.getLineNumber()),
                Math.max(0, position.getColumnNumber()),
                "not well-formed XML");
    error.initCause(cause);
    return error;
  }

  private static Element readElementTree(XMLStreamReader reader)
      throws XMLStreamException, MalformedConfigurationException {
    Deque<Element> openElements = new ArrayDeque<>();
    Element root = null;
    int elementCount = 0;
    while (reader.hasNext()) {
      switch (reader.next()) {
        case XMLStreamConstants.START_ELEMENT -> {
          if (++elementCount > MAX_ELEMENTS || openElements.size() >= MAX_DEPTH) {
            throw errorAtCurrentLine(reader, "too many elements, or nested too deeply");
          }
          Element element =
              new Element(
                  reader.getLocalName(),
                  reader.getLocation().getLineNumber(),
                  readAttributes(reader));
          root = root == null ? element : root;
          attachToParent(openElements.peek(), element);
          openElements.push(element);
        }
        case XMLStreamConstants.END_ELEMENT -> openElements.pop();
        case XMLStreamConstants.DTD ->
            throw errorAtCurrentLine(reader, "a document type is not allowed");
        case XMLStreamConstants.ENTITY_REFERENCE ->
            throw errorAtCurrentLine(reader, "entities are not allowed");
        default -> {}
      }
    }
    if (root == null) {
      throw new MalformedConfigurationException("the file has no element");
    }
    return root;
  }

  private static void attachToParent(@Nullable Element parent, Element element) {
    if (parent != null) {
      parent.addChild(element);
    }
  }

  private static Map<String, String> readAttributes(XMLStreamReader reader) {
    Map<String, String> attributes = new LinkedHashMap<>();
    for (int i = 0; i < reader.getAttributeCount(); i++) {
      attributes.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
    }
    return attributes;
  }

  private static MalformedConfigurationException errorAtCurrentLine(
      XMLStreamReader reader, String message) {
    return new MalformedConfigurationException(reader.getLocation().getLineNumber(), 0, message);
  }
}

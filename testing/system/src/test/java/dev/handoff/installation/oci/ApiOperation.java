package dev.handoff.installation.oci;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.attribute.SignatureAttribute;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operation of one of Oracle's services.
 *
 * @param name as Oracle's reference and its policies have it, such as {@code UpdatePrivateIp}
 * @param path its parts; {@code *} is a parameter
 * @param headers in lower case, without those of every request
 * @param request class of the SDK that names the body's type; empty: there is no body
 */
record ApiOperation(
    String name,
    String method,
    List<String> path,
    Set<String> query,
    Set<String> headers,
    String request) {

  private static final String PROPERTY = "Lcom/fasterxml/jackson/annotation/JsonProperty;";

  /** A class of the SDK's own, also as the element of a list. */
  private static final Pattern MODEL = Pattern.compile("L(com/oracle/bmc/[a-z]+/model/[^;<]+);");

  boolean fits(List<String> parts) {
    if (parts.size() != path.size()) {
      return false;
    }
    for (int i = 0; i < parts.size(); i++) {
      if (!path.get(i).equals("*") && !path.get(i).equals(parts.get(i))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether the body may have this member.
   *
   * @param member the way to it, such as {@code routeRules[].destination}
   */
  boolean takes(String member) {
    if (request.isEmpty()) {
      return false;
    }
    ClassModel type = ServiceModel.parse(request);
    String signature = signature(type.findAttribute(Attributes.signature()).orElseThrow());
    for (String name : member.replace("[]", "").split("\\.", -1)) {
      Matcher model = MODEL.matcher(signature);
      if (!model.find()) {
        return signature.contains("java/util/Map");
      }
      Optional<FieldModel> field = field(ServiceModel.parse(model.group(1)), name);
      if (field.isEmpty()) {
        return false;
      }
      signature =
          field
              .get()
              .findAttribute(Attributes.signature())
              .map(ApiOperation::signature)
              .orElse(field.get().fieldType().stringValue());
    }
    return true;
  }

  private static String signature(SignatureAttribute attribute) {
    return attribute.signature().stringValue();
  }

  private static Optional<FieldModel> field(ClassModel type, String name) {
    return type.fields().stream()
        .filter(field ->
            field.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(all -> all.annotations().stream())
                .anyMatch(annotation -> names(annotation, name)))
        .findFirst();
  }

  private static boolean names(Annotation annotation, String name) {
    return annotation.className().equalsString(PROPERTY)
        && annotation.elements().stream()
            .anyMatch(element ->
                element.value() instanceof AnnotationValue.OfString text
                    && text.stringValue().equals(name));
  }
}

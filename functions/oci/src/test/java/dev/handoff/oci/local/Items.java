package dev.handoff.oci.local;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The resources of one type, in the order in which they were made. */
final class Items {

  private final Map<String, Item> byId = new LinkedHashMap<>();

  Item add(Item item) {
    byId.put(item.id(), item);
    return item;
  }

  void remove(Item item) {
    byId.remove(item.id());
  }

  boolean has(String id) {
    return byId.containsKey(id);
  }

  /**
   * Returns a resource named in the request path.
   *
   * @throws OciRefusalException with status 404 if there is none
   */
  Item get(String id) {
    Item item = byId.get(id);
    if (item == null) {
      throw OciRefusalException.notFound(id);
    }
    return item;
  }

  /**
   * One that the call's body names. Source: API Errors
   * (docs.oracle.com/en-us/iaas/Content/API/References/apierrors.htm), 400
   * RelatedResourceNotAuthorizedOrNotFound.
   *
   * @throws OciRefusalException with status 400 if there is none
   */
  Item related(String id) {
    Item item = byId.get(id);
    if (item == null) {
      throw new OciRefusalException(
          400,
          "RelatedResourceNotAuthorizedOrNotFound",
          "A resource in the body was not found, or may not be seen: " + id);
    }
    return item;
  }

  /**
   * Answers a list call, filtered by compartment and the given parameters. Pages hold two items.
   */
  OciReply list(OciRequest request, String... filters) {
    String compartment =
        request
            .query("compartmentId")
            .orElseThrow(
                () -> new OciRefusalException(400, "MissingParameter", "compartmentId is needed"));
    Predicate<Item> wanted = item -> item.is("compartmentId", compartment);
    for (String name : filters) {
      wanted =
          wanted.and(item -> request.query(name).map(value -> item.is(name, value)).orElse(true));
    }
    return Pages.of(request, all(wanted).stream().map(Item::shown).toList(), 2);
  }

  List<Item> all(Predicate<Item> wanted) {
    return byId.values().stream().filter(wanted).toList();
  }
}

package dev.handoff.importer.pacemaker;

import dev.handoff.importer.draft.ImportedNames.SpecName;
import dev.handoff.importer.model.Entry;
import dev.handoff.importer.model.Entry.Primitive;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Marks each address that Pacemaker starts after a service, but that would get clients earlier in
 * the spec. The cloud moves a group's addresses before any service starts, so only an address that
 * the owner adds to its interface keeps its place in the order.
 */
record LateAddresses(Conversion conversion, Layout layout) {

  /** Reads the original groups, because a merge of two address resources drops one position. */
  void report() {
    for (Entry entry : conversion.configuration().resources()) {
      Primitive lastService = null;
      for (Primitive member : entry.primitives().toList()) {
        if (!ImportedAddresses.isAddress(member)) {
          lastService = layout.runsOnlyOnOwner(member, conversion.names()) ? member : lastService;
        } else if (lastService != null && isImported(member) && !waitsFor(member, lastService)) {
          reportAddress(member, lastService);
        }
      }
    }
  }

  private boolean isImported(Primitive address) {
    return findSpecName(address) != null || layout.replacedIds().contains(address.id());
  }

  /** Returns whether the owner adds the IP at which clients arrive only after the service runs. */
  private boolean waitsFor(Primitive address, Primitive service) {
    String ip = ImportedAddresses.findIpAtWhichClientsArrive(address);
    SpecName first = Objects.requireNonNull(findSpecName(service));
    return layout.entries().stream()
        .flatMap(Entry::primitives)
        .filter(ImportedAddresses::isAddedByOwner)
        .filter(each ->
            each.id().equals(address.id())
                || (ip != null && ip.equals(ImportedAddresses.findPrivateIp(each))))
        .map(this::findSpecName)
        .anyMatch(then ->
            then != null
                && then.group().equals(first.group())
                && then.indexInGroup() > first.indexInGroup());
  }

  private void reportAddress(Primitive address, Primitive service) {
    conversion
        .remarks()
        .setSubject(findSpecName(address) == null ? service.id() : address.id())
        .reportForReview(
            address.line(),
            address.id() + " is listed after " + service.id(),
            "the cloud moves it before the services start, and after they have stopped, so clients"
                + " reach a node whose services are not all running: make sure that the service"
                + " that accepts clients is the last");
  }

  private @Nullable SpecName findSpecName(Primitive primitive) {
    return conversion.names().find(primitive.id());
  }
}

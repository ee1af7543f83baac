package dev.handoff.commands.init;

import static java.util.stream.Collectors.joining;

import dev.handoff.config.OpenChoice;
import dev.handoff.config.OpenChoice.Answer;
import dev.handoff.config.OpenChoice.Offer;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.importer.draft.ImportedProtection;
import dev.handoff.ui.InvalidInputException;
import java.util.List;
import java.util.Optional;

/** What a generated spec does about an owner that is cut off while it runs an exclusive program. */
record Protection(Offer offer) {

  /**
   * Returns the protection that suits the spec's programs, or empty if the spec needs none. A
   * gateway gets no traffic without its address, so a second copy of it does no harm.
   *
   * @param units the units that the user has named. There are none for a NAT gateway
   */
  static Optional<Protection> choose(Draft draft, List<String> units) throws InvalidInputException {
    if (draft.openChoices().isEmpty()) {
      return Optional.empty();
    }
    OpenChoice choice = draft.openChoices().getFirst();
    List<String> exclusive = exclusiveUnits(draft.spec(), units);
    Optional<Offer> offer;
    if (exclusive.stream().allMatch(Tunnel::isVpnUnit)) {
      offer = choice.findFirstOffer(Answer.TWO_COPIES);
    } else if (Database.findByUnits(exclusive).isPresent()
        || exclusive.stream().anyMatch(ImportedProtection::isStorage)) {
      offer = choice.findFirstOffer(Answer.FENCING);
    } else {
      offer = choice.findFirstOffer(Answer.SELF_FENCING, Answer.FENCING);
    }
    return Optional.of(
        new Protection(
            offer.orElseThrow(() ->
                new InvalidInputException(
                    "no protection from split brain fits these services, so nothing was written\n"
                        + String.join("\n", choice.notes())))));
  }

  private static List<String> exclusiveUnits(ClusterSpec spec, List<String> units) {
    List<ServiceType> programs =
        spec.groups().getFirst().controlledServices().stream().map(Service::kind).toList();
    return units.stream()
        .filter(unit -> programs.stream().anyMatch(new ServiceType.Systemd(unit)::isSameProgram))
        .toList();
  }

  /** Returns the top-level key, below a comment that says what it costs. */
  String toYaml() {
    return "# What happens if the owner is cut off. See 'handoff manual split-brain'.\n"
        + offer.price().stream().map(sentence -> "# " + sentence + "\n").collect(joining())
        + offer.line()
        + "\n";
  }

  String toNote() {
    return "cluster.yaml has '%s' for an owner that is cut off. %s"
        .formatted(offer.line(), String.join(" ", offer.price()));
  }
}

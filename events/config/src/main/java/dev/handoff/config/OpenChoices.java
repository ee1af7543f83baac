package dev.handoff.config;

import dev.handoff.config.OpenChoice.Answer;
import dev.handoff.config.OpenChoice.Offer;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Fencing;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.events.text.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the keys that a valid file omits although no default is safe. Only {@code validate} and
 * {@code apply} refuse such a file. These are not {@link SpecChecks}, because a stored spec does
 * not show what was omitted, and has to keep running.
 */
record OpenChoices(
    ClusterSpec spec, TimingReader timing, Origin specOrigin, Names names, Problems problems) {

  void report() {
    if (spec.fence() == Fencing.NONE && !specOrigin.child("self-fencing").child("do").isInFile()) {
      // A stopped group runs no program. The file that starts it again has to make the choice.
      spec.groups().stream()
          .filter(group -> group.hasExclusiveProgram() && !spec.stops(group))
          .findFirst()
          .ifPresent(this::askForProtection);
    }
    spec.groups().forEach(this::askForPrefixes);
    new IncompleteStops(spec, names, problems).report();
  }

  private void askForPrefixes(GroupSpec group) {
    Origin resources = specOrigin.child("groups").child(group.name()).child("resources");
    for (Address address : group.addresses()) {
      if (address instanceof Address.PrivateIp ip
          && !resources.child(ip.name()).child("prefix").isInFile()) {
        problems.askForChoice(
            names.placeOfResource(ip.name()),
            "private-ip %s does not say who adds it to the owner's interface; add one of these keys to it:"
                .formatted(Problems.quote(ip.name())),
            List.of(
                new Offer(
                    Answer.BEACON_ADDS_ADDRESS,
                    "prefix: " + (ip.address().contains(":") ? 64 : 24),
                    List.of("The beacon adds it at once. Write the prefix length of your subnet.")),
                new Offer(
                    Answer.TOOL_ADDS_ADDRESS,
                    "prefix: none",
                    List.of(
                        "Another tool adds it. A failover waits for that, perhaps for minutes."))),
            List.of());
      }
    }
  }

  private void askForProtection(GroupSpec group) {
    Service program =
        group.controlledServices().stream()
            .filter(service -> !(service.kind() instanceof ServiceType.InterfaceAddress))
            .findFirst()
            .orElseThrow();
    List<Offer> offers = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    Fencing fence = spec.pools().isEmpty() ? Fencing.STOP : Fencing.TERMINATE;
    if (SpecChecks.findProblems(spec.withFence(fence)).isEmpty()) {
      offers.add(offerFencing(fence));
      if (specOrigin.child("fence").isInFile()) {
        notes.add("The line for fencing replaces 'fence: none'.");
      }
      notes.add(
          "Fencing needs a permission. Add the line, and run 'terraform apply' before 'handoff apply'.");
      notes.add(
          "With SAM or your own Terraform, follow the steps in 'handoff manual split-brain'.");
    } else {
      notes.add(explainWhyNoFencing());
    }
    Optional<ClusterSpec> selfFenced = timing.tryWithSelfFencing(spec);
    if (selfFenced.isPresent()) {
      offers.add(offerSelfFencing(selfFenced.get()));
    } else {
      notes.add(explainWhyNoSelfFencing());
    }
    offers.add(
        new Offer(
            Answer.TWO_COPIES,
            selfFencingLine("ignore"),
            List.of(
                "Another node starts the program at once, even if it still runs on the old owner.",
                "This is safe only if two copies do no harm.")));
    problems.askForChoice(
        names.placeOfResource(program.name()),
        "%s must run on only one node, but the spec does not say what happens when that node is cut off; add one of these lines %s:"
            .formatted(
                Problems.quote(program.name()),
                hasSelfFencingSection() ? "('do' goes under 'self-fencing')" : "at the top level"),
        offers,
        notes);
  }

  private static Offer offerFencing(Fencing fence) {
    boolean terminates = fence == Fencing.TERMINATE;
    return new Offer(
        Answer.FENCING,
        terminates ? "fence: terminate" : "fence: stop",
        List.of(
            terminates
                ? "The controller terminates the old owner, and Auto Scaling replaces it."
                : "The controller powers the old owner off, and it stays off until you start it.",
            "A failover waits until the cloud confirms that. This is recommended for shared data."));
  }

  private Offer offerSelfFencing(ClusterSpec selfFenced) {
    List<String> price = new ArrayList<>();
    price.add(
        "The old owner stops the program itself, so a failover from a dead node waits %s."
            .formatted(Durations.format(selfFenced.beat().timeout())));
    price.add(
        needsBeaconToStop()
            ? "It can still run twice if that node is paused, or if its beacon is dead."
            : "It can still run twice if that node is paused.");
    if (spec.beat().link() == null) {
      price.add("Without 'link', an outage of the state store stops it on every node.");
    }
    return new Offer(Answer.SELF_FENCING, selfFencingLine("stop"), price);
  }

  /** Returns whether a service has a type that nothing kills when the lease ends. */
  private boolean needsBeaconToStop() {
    return spec.groups().stream()
        .flatMap(group -> group.controlledServices().stream())
        .map(Service::kind)
        .anyMatch(kind -> kind instanceof ServiceType.Ocf || kind instanceof ServiceType.Command);
  }

  private String explainWhyNoFencing() {
    boolean followsPrimary =
        spec.groups().stream().anyMatch(group -> spec.followedBy(group.name()).isPresent());
    return followsPrimary
        ? "Shared data needs fencing, which a cluster with 'follows' cannot have."
        : "Shared data needs fencing, for which each node needs its 'instance'.";
  }

  private String explainWhyNoSelfFencing() {
    return "Self-fencing needs a heartbeat.timeout of %s here. Handoff computes up to %s if you omit that key and 'after'."
        .formatted(
            Durations.format(timing.timeoutNeededForSelfFencing(spec.groups())),
            Durations.format(TimingReader.MAX_COMPUTED_TIMEOUT));
  }

  private boolean hasSelfFencingSection() {
    return specOrigin.child("self-fencing").isInFile();
  }

  private String selfFencingLine(String action) {
    return (hasSelfFencingSection() ? "do: %s" : "self-fencing: {do: %s}").formatted(action);
  }
}

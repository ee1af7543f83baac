package dev.handoff.config;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A choice that a valid file must make before it is applied, because no default is safe.
 *
 * @param offers the lines that are valid for this file
 * @param notes further sentences, such as why a usual line is not offered
 */
public record OpenChoice(SpecProblem question, List<Offer> offers, List<String> notes) {

  /** What an offered line chooses. */
  public enum Answer {
    FENCING,
    SELF_FENCING,
    TWO_COPIES,
    BEACON_ADDS_ADDRESS,
    TOOL_ADDS_ADDRESS,
    STOPS_SERVICE
  }

  /**
   * One way to make the choice.
   *
   * @param line the YAML to add, or the edit to make if no YAML is added
   * @param price sentences that say what it does and costs
   */
  public record Offer(Answer answer, String line, List<String> price) {}

  /** Returns the offer for the first of these answers that is valid for the file. */
  public Optional<Offer> findFirstOffer(Answer... answers) {
    return Stream.of(answers)
        .flatMap(answer -> offers.stream().filter(offer -> offer.answer() == answer))
        .findFirst();
  }

  /** Returns a message of several lines, which begins with the position in the file. */
  @Override
  public String toString() {
    String offered =
        offers.stream()
            .map(offer -> offer.line() + "\n" + String.join("\n", offer.price()).indent(4))
            .collect(joining());
    return question + "\n" + (offered + String.join("\n", notes)).indent(2).stripTrailing();
  }
}

package dev.handoff.config.fuzz;

import dev.handoff.events.rule.RuleText;
import dev.handoff.testing.fuzz.Fuzz;
import dev.handoff.testing.fuzz.Nasty;

/** A location rule must survive a round trip, or be refused with a position. */
public final class RuleTarget implements Fuzz.Target {

  @Override
  public void read(String text) {
    switch (RuleText.read(text)) {
      case RuleText.Read read ->
          SpecTarget.require(
              RuleText.read(RuleText.write(read.rule())).equals(read), "what is written is read");
      case RuleText.Refused refused -> {
        int index = refused.index();
        SpecTarget.require(index >= 0 && index <= text.length(), "the place is in the text");
        SpecTarget.require(Nasty.isPlainLine(refused.problem()), "plain: " + refused.problem());
        SpecTarget.require(refused.problem().length() <= 500, "short: " + refused.problem());
      }
    }
  }
}

package dev.handoff.manual;

import java.util.List;

/**
 * What an operator copies from a mail into the manual's search.
 *
 * @param heading a part of the heading of the runbook's entry that the search must find
 */
public record AlertSearch(String words, String heading) {

  /** The title of the runbook. */
  public static final String TITLE = "I was paged";

  public static final List<AlertSearch> ALL =
      List.of(
          new AlertSearch("all-unreachable", "every node is unreachable"),
          new AlertSearch("fence-refused", "could not be powered off"),
          new AlertSearch("controller-silent", "controller-silent"),
          new AlertSearch(
              "failed, and no other node", "has failed, and no other node can take over"),
          new AlertSearch(
              "shop: 203.0.113.10 is served, but the cloud would deny a failover",
              "the cloud would deny a failover"));
}

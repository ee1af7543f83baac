package dev.handoff.placement;

/** The final result for a resource, with the reason if it does not run on the best node. */
public sealed interface UnitPlacement {

  /** Describes the outcome. */
  String describe();

  /** It runs on the best node. */
  record Runs() implements UnitPlacement {
    @Override
    public String describe() {
      return "runs on the best node";
    }
  }

  /** No node is eligible. */
  record NoEligibleNode() implements UnitPlacement {
    @Override
    public String describe() {
      return "no eligible node";
    }
  }

  /** The operator wants it stopped. */
  record WantedStopped() implements UnitPlacement {
    @Override
    public String describe() {
      return "is to be stopped";
    }
  }

  /** It is not managed: it stays as it is. */
  record NotManaged() implements UnitPlacement {
    @Override
    public String describe() {
      return "is not managed and stays as it is";
    }
  }

  /** A failure keeps it from being touched, until cleanup. */
  record Blocked() implements UnitPlacement {
    @Override
    public String describe() {
      return "is blocked by a failure until cleanup";
    }
  }

  /** The cluster has no quorum. */
  record NoQuorum() implements UnitPlacement {
    @Override
    public String describe() {
      return "the cluster has no quorum";
    }
  }

  /** A resource that it must start after, or run with, does not run. */
  record Waits(String first) implements UnitPlacement {
    @Override
    public String describe() {
      return "needs %s, which does not run".formatted(first);
    }
  }

  /** An earlier stop or start is impossible, or the orderings form a cycle. */
  record Stalled() implements UnitPlacement {
    @Override
    public String describe() {
      return "waits for a step that cannot be taken";
    }
  }
}

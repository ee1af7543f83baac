package dev.handoff.placement;

/**
 * Receives every change of a score. Normal placement records nothing; an explanation runs the same
 * placement again with a recorder.
 */
interface Recorder {

  Recorder NONE =
      new Recorder() {
        @Override
        public void recordScore(int member, int node, int score, Source source, Object detail) {}

        @Override
        public void recordDependentScore(
            int member, int node, int score, int dependent, float factor) {}

        @Override
        public void recordDecision(int member, int[] load) {}

        @Override
        public int checkpoint() {
          return 0;
        }

        @Override
        public void rollBackTo(int checkpoint) {}
      };

  /** The source of a change. Each constant names the type of its detail. */
  enum Source {
    /** Detail: the {@link PlacementConstraint.OnNode}. */
    LOCATION,
    /** Detail: the {@link PlacementConstraint.ByRule}. */
    RULE,
    /** Detail: the {@link Member}. */
    STICKINESS,
    /** Detail: the {@link Member.FailCount}. */
    FAILURES,
    /** Detail: the {@link Member.Failure}. */
    FAILURE,
    /** Detail: the {@link Member}. */
    UNMANAGED,
    /** Detail: the {@link Link} by which the member follows. */
    FOLLOWS,
    /** Detail: the name of the dependent member. */
    PULLED,
    /** Detail: the {@link Member}. */
    TARGET_ROLE
  }

  void recordScore(int member, int node, int score, Source source, Object detail);

  /** Records that a dependent's score on a node was added to a member's. */
  void recordDependentScore(int member, int node, int score, int dependent, float factor);

  /** Records that a member's scores are final, with each node's resource count so far. */
  void recordDecision(int member, int[] load);

  /** A point to which {@link #rollBackTo} can return. */
  int checkpoint();

  /** Discards all that was added since the mark. */
  void rollBackTo(int checkpoint);
}

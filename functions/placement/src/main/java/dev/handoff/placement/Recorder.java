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

  /**
   * The cause of a score change. Each constant documents the type of the {@code detail} object that
   * is recorded with the change.
   */
  enum Source {
    /**
     * A location constraint names the node. The detail is the {@link PlacementConstraint.OnNode}.
     */
    LOCATION,
    /** A location rule matches the node. The detail is the {@link PlacementConstraint.ByRule}. */
    RULE,
    /** The member's stickiness favours its current node. The detail is the {@link Member}. */
    STICKINESS,
    /**
     * A fail-count has reached the migration-threshold. The detail is the {@link Member.FailCount}.
     */
    FAILURES,
    /**
     * A failed operation bans the member from the node. The detail is the {@link Member.Failure}.
     */
    FAILURE,
    /** An unmanaged member stays on its current node. The detail is the {@link Member}. */
    UNMANAGED,
    /**
     * The member is colocated with a primary that has been placed. The detail is the {@link Link}.
     */
    FOLLOWS,
    /**
     * A dependent's score is added to its primary's. The detail is the name of the dependent
     * member.
     */
    PULLED,
    /** The member's target-role is Stopped. The detail is the {@link Member}. */
    TARGET_ROLE
  }

  void recordScore(int member, int node, int score, Source source, Object detail);

  /** Records that a dependent's score on a node was added to a member's. */
  void recordDependentScore(int member, int node, int score, int dependent, float factor);

  /** Records that a member's scores are final, with each node's resource count so far. */
  void recordDecision(int member, int[] load);

  /** Returns the current position in the recording, to which {@link #rollBackTo} can roll back. */
  int checkpoint();

  /** Discards all score changes that were recorded since the checkpoint. */
  void rollBackTo(int checkpoint);
}

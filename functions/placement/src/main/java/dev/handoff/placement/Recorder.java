package dev.handoff.placement;

/**
 * Receives every change of a score. Normal placement records nothing; an explanation runs the same
 * placement again with a recorder.
 */
interface Recorder {

  Recorder NONE =
      new Recorder() {
        @Override
        public void add(int member, int node, int score, Source source, Object detail) {}

        @Override
        public void pulled(int member, int node, int score, int from, float factor) {}

        @Override
        public void decided(int member, int[] load) {}

        @Override
        public int mark() {
          return 0;
        }

        @Override
        public void forget(int mark) {}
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

  void add(int member, int node, int score, Source source, Object detail);

  /** Records that a dependent's score on a node was added to a member's. */
  void pulled(int member, int node, int score, int from, float factor);

  /** Records that a member's scores are final, with each node's resource count so far. */
  void decided(int member, int[] load);

  /** A point to which {@link #forget} can return. */
  int mark();

  /** Discards all that was added since the mark. */
  void forget(int mark);
}

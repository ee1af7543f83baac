/*
 * A model of the five rules of internals/handover.md. Read it like lease.pml.
 *
 * One program, two nodes. Functions may pause before a write, the record may be destroyed or lost
 * and created again, a spec may rename the program or move it to another group, and a node may be
 * unable to get its plan. Claims:
 *
 *   1. The program never runs on both nodes.
 *   2. After a destroy, no orders are stored until a new record exists.
 *
 * Left out: time (lease.pml shows that a lease ends before the controller believes it), reboots,
 * addresses, pools, late beats, and all liveness. The code acknowledges a stop by the epoch of a
 * group, where the model uses the revision of the record.
 *
 * Each switch that begins with WRONG removes one rule, and spin must then find an error. RESTORE puts an older
 * record back, and must pass.
 */

#define WHEN(condition) :: d_step { (condition) ->
#define END }

#ifndef COMMITS
#define COMMITS 4      /* revisions of one record */
#endif
#ifndef RECORDS
#define RECORDS 2      /* incarnations; they are only compared for equality */
#endif

#define LEAVE 0        /* start nothing, stop nothing */
#define STOP 1
#define RUN 2

/* The record. */
bool exists, closing, destroyed;
byte inc, rev;
bit name;              /* what the spec calls the program, and in which group it is */
byte role[2];
bool holder[2];
byte revoked[2];       /* the first revision that no longer lets this holder start */
bool formerOwner[2];   /* it still owns the group that the program has left */

/* The stored orders of each node. Incarnation 0: none. */
typedef Orders { byte inc; byte rev; byte role; bit name; bool formerOwner }
Orders stored[2];

/* One write of a paused function, and the stamp that it has read before it read the record. */
bool paused; bit to; Orders late; byte seenInc, seenRev;

/* The nodes. */
byte hasInc[2], hasRev[2], hasRole[2];
bit plan[2];
bool runs[2];
bool ended[2];         /* its lease has ended or it is fenced, and it has read no orders since */

#ifdef WRONG_RESTORE_UNGUARDED
#define RESTORE
#define AHEAD(n) false
#else
#define AHEAD(n) (stored[n].inc == inc && stored[n].rev > rev)
#endif
#ifdef WRONG_RESTORE_DURING_A_WRITE
#define RESTORE
#endif

/* Rule 2: a record that is behind its own orders does nothing. */
#define ACTS (exists && !AHEAD(0) && !AHEAD(1))
#define COMMITTING (ACTS && !closing && rev < COMMITS)
#define IS_STORED(n) (stored[n].inc == inc && stored[n].rev == rev)

/* A beat reports what runs under any name. The model reads it without delay. */
#ifdef WRONG_BEAT_OF_ANY_RECORD
#define ACKNOWLEDGED(n) (hasRev[n] >= revoked[n] && !runs[n])
#else
#define ACKNOWLEDGED(n) (hasInc[n] == inc && hasRev[n] >= revoked[n] && !runs[n])
#endif

#ifdef WRONG_CLAIM_WITHOUT_COMPARE
#define MAY_CLAIM true
#else
#define MAY_CLAIM (stored[to].inc == seenInc && stored[to].rev == seenRev)
#endif

/* Rule 1: the store's condition. */
#define LANDS (stored[to].inc == late.inc -> stored[to].rev < late.rev : MAY_CLAIM)

inline derive(o, n) {
  o.inc = inc; o.rev = rev; o.role = role[n]; o.name = name; o.formerOwner = formerOwner[n]
}

inline erase(o) { o.inc = 0; o.rev = 0; o.role = 0; o.name = 0; o.formerOwner = false }

inline forget() {
  exists = false; closing = false; rev = 0; name = 0;
  role[0] = LEAVE; role[1] = LEAVE; holder[0] = false; holder[1] = false;
  revoked[0] = 0; revoked[1] = 0; formerOwner[0] = false; formerOwner[1] = false
}

/* Rule 3: a new record takes every node for a holder, and leaves it as it is. */
inline create(called) {
  exists = true; destroyed = false; inc++; rev = 1; name = called;
#ifndef WRONG_NEW_RECORD_HAS_NO_HOLDERS
  holder[0] = true; holder[1] = true; revoked[0] = 1; revoked[1] = 1
#endif
}

proctype node(bit n) {
  do
  /* It reads its orders, and has the plan that they name. */
  WHEN(stored[n].inc != 0)
    hasInc[n] = stored[n].inc; hasRev[n] = stored[n].rev; ended[n] = false;
    plan[n] = stored[n].name; hasRole[n] = stored[n].role
  END

  /* Rule 4: it cannot get that plan. It obeys all but RUN. */
  WHEN(stored[n].inc != 0 && plan[n] != stored[n].name)
    hasRole[n] =
      (stored[n].role != RUN -> stored[n].role : (hasInc[n] == stored[n].inc -> hasRole[n] : LEAVE));
#ifdef WRONG_RUN_WITHOUT_THE_PLAN
    hasRole[n] = (stored[n].formerOwner -> RUN : hasRole[n]);
#endif
    hasInc[n] = stored[n].inc; hasRev[n] = stored[n].rev; ended[n] = false
  END

  WHEN(hasRole[n] == RUN) runs[n] = true; assert(!runs[1 - n]) END /* claim 1 */
  WHEN(true) runs[n] = false END /* a stop or a crash */
  WHEN(true) runs[n] = false; hasRole[n] = STOP; ended[n] = true; hasInc[n] = 0; hasRev[n] = 0 END
  od
}

proctype controller(bit n) {
  do
  /* Placement may choose anything. Adoption is only the choice of a node that runs the program. */
  WHEN(COMMITTING && role[n] != RUN && !holder[1 - n])
    rev++; role[n] = RUN; holder[n] = true; revoked[n] = 0
  END
  WHEN(COMMITTING && role[n] == RUN) rev++; role[n] = STOP; revoked[n] = rev END

  /* A holder is clear by its own word, or because it has ended and its orders are replaced. */
  WHEN(ACTS && holder[n] && role[n] != RUN
      && (ACKNOWLEDGED(n)
          || (ended[n] && stored[n].inc == inc && stored[n].rev >= revoked[n])))
    holder[n] = false; revoked[n] = 0
  END

  /* Orders depend on the record alone. The function stores them at once, or is paused first. */
  WHEN(ACTS && !IS_STORED(n)) derive(stored[n], n) END
  WHEN(ACTS && !IS_STORED(n) && !paused)
    paused = true; to = n; derive(late, n); seenInc = stored[n].inc; seenRev = stored[n].rev
  END
  WHEN(paused && to == n)
    if
    :: LANDS ->
      assert(!destroyed); /* claim 2 */
      stored[n].inc = late.inc; stored[n].rev = late.rev; stored[n].role = late.role;
      stored[n].name = late.name; stored[n].formerOwner = late.formerOwner
    :: else
    fi;
    paused = false; to = 0; erase(late); seenInc = 0; seenRev = 0
  END

  /* Rule 5: a spec may rename or move only what no node holds. */
#ifdef WRONG_RENAME_WHILE_HELD
  WHEN(COMMITTING && name == 0)
    rev++; name = 1; role[0] = LEAVE; role[1] = LEAVE; holder[0] = false; holder[1] = false
  END
#else
  WHEN(COMMITTING && name == 0 && !holder[0] && !holder[1])
    rev++; name = 1;
#ifdef WRONG_RUN_WITHOUT_THE_PLAN
    formerOwner[n] = true
#endif
  END
#endif
  od
}

#ifdef RESTORE
bool saved; byte oldInc, oldRev, oldRole[2], oldRevoked[2]; bit oldName; bool oldHolder[2];
#define COPY(a, b) a[0] = b[0]; a[1] = b[1]
#endif

proctype operator() {
  do
  WHEN(!exists && inc < RECORDS) create(0) END
  WHEN(!exists && inc < RECORDS && inc > 0) create(1) END

  /* The record is lost, or thrown away because it was restored. */
  WHEN(exists && inc < RECORDS) forget() END

  /* Rule 1: destroy stores last orders, and does not delete them. */
  WHEN(COMMITTING) closing = true; rev++; role[0] = LEAVE; role[1] = LEAVE;
    holder[0] = false; holder[1] = false; revoked[0] = 0; revoked[1] = 0
  END
  WHEN(closing && IS_STORED(0) && IS_STORED(1))
#ifdef WRONG_DESTROY_DELETES
    erase(stored[0]); erase(stored[1]);
#endif
    forget(); destroyed = true
  END

#ifdef RESTORE
  WHEN(exists && !closing && !saved)
    saved = true; oldInc = inc; oldRev = rev; oldName = name;
    COPY(oldRole, role); COPY(oldRevoked, revoked); COPY(oldHolder, holder)
  END
#ifdef WRONG_RESTORE_DURING_A_WRITE
  WHEN(exists && !closing && saved && oldInc == inc)
#else
  WHEN(exists && !closing && saved && oldInc == inc && !paused) /* it outlasts any function */
#endif
    rev = oldRev; name = oldName;
    COPY(role, oldRole); COPY(revoked, oldRevoked); COPY(holder, oldHolder)
  END
#endif
  od
}

init { atomic { run node(0); run node(1); run controller(0); run controller(1); run operator() } }

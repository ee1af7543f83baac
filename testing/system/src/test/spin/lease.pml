/*
 * A model of invariant 4: an owner loses its group, and the service never runs on two nodes.
 * The model checker spin tries every order of the steps below. LeaseModelTest runs it.
 *
 * How to read it:
 *
 *   proctype x() {...}            One actor. The actors take turns in every possible order.
 *   do ... od                     For ever: take any one of these steps that is possible now.
 *   WHEN(condition) effects END   A step that is possible while the condition holds. It is atomic.
 *   (c -> x : y)                  Java's c ? x : y.
 *
 * No step has to be taken, and the clock may tick at any moment. So the model needs few faults:
 * a lost message, a slow call, a partition, and a paused or dead beacon are all just steps that
 * nobody takes for a while. Only the kill at the end of the lease is certain.
 *
 * The switch LINK turns the peer link on. Each switch WRONG_... replaces one rule by a plausible
 * mistake, and spin must then find a double run. internals/testing.md lists what is left out.
 */

#define WHEN(condition) :: d_step { (condition) ->
#define END }
#define MIN(a, b) ((a) < (b) -> (a) : (b))
#define MAX(a, b) ((a) > (b) -> (a) : (b))

/* Beat timeouts, in ticks. The real lease is a little shorter than the timeout, because clocks
 * drift. Here they are exact, so the lease gets no margin at all. */
#ifndef LONG
#define LONG 2
#endif
#define SHORT (LONG - 1)

/* How many beats the owner sends. Beats and specs are numbered from 1, and 0 means none. */
#ifndef BEATS
#define BEATS 3
#endif

/* An age counts the ticks since an event. No rule looks beyond LONG, so it stops there. */
#define GROW(age) age = (age < LONG -> age + 1 : age)
#define NONE 9 /* in place of an age: there is no such call or datagram */

/* An operator replaces spec 1 by spec 2, which shortens the timeout or lengthens it. */
bool shortens;
#define TIMEOUT(number) ((number == 1) == shortens -> LONG : SHORT)

/* The owner. */
bool runs = true;        /* the service has a process on this node */
bool mayStart = true;    /* the last order that it has read is "active" */
byte leaseLeft;          /* ticks until the kill; it is in a file, and survives the beacon */
byte leaseLength;        /* what a renewal grants */
byte plan = 1;           /* the spec that it follows */
byte savedPlan = 1;      /* the saved one, which the next beacon begins with */
byte lastBeat = 1;

/* The owner's call to the store, which writes the beat and then reads the orders. */
byte callAge = NONE;
byte callPlan;           /* the plan that the beat reports */
bool callHasWritten;
byte lateBeat, latePlan; /* a write that the beacon has given up, but that may still land */

/* The store. The last write wins. */
byte storedBeat = 1, storedPlan = 1;
bool backupOrdered;     /* the owner's order */
bool startOrdered;       /* the peer's order */
byte lostInOrders;       /* also in the peer's orders: the last beat of the lost owner, ... */
byte waitInOrders;       /* ... and the timeout by which the controller judges it */

/* The peer, which is to take over. All of this is lost when its beacon restarts. */
byte lost, wait;         /* its copy of those orders */
byte promiseAge;         /* of its last promise */
byte promiseInFlight = NONE;

/* The controller's record. */
byte spec = 1;
byte slowestTimeout;     /* of all plans that the owner may still follow */

/* The silence is measured by the peer if there is a link, and otherwise by the controller. */
byte watchedBeat, watchedAge;
byte expiredBeat;        /* the result: the lease that goes with this beat has ended */

#ifdef WRONG_NEWEST_TIMING
#define JUDGED_TIMEOUT TIMEOUT(spec)
#else
#define JUDGED_TIMEOUT slowestTimeout
#endif

/* Lease.renew: the lease counts from when the message was sent. */
inline renew(age) {
#ifdef WRONG_COUNT_FROM_REPLY
  leaseLeft = leaseLength
#else
  leaseLeft = MAX(leaseLeft, leaseLength - age)
#endif
}

inline endCall() {
  lateBeat = (callAge != NONE && !callHasWritten -> lastBeat : lateBeat);
  latePlan = (callAge != NONE && !callHasWritten -> callPlan : latePlan);
  callAge = NONE; callPlan = 0; callHasWritten = false
}

inline watch(beat) {
  watchedAge = (watchedBeat == beat -> watchedAge : 0);
  watchedBeat = beat
}

proctype clock() {
  do
  /* A tick passes. If the lease ends with it, KillTimer kills the service, even without a beacon. */
  WHEN(true)
    GROW(callAge); GROW(promiseInFlight); GROW(promiseAge); GROW(watchedAge);
    leaseLeft = MAX(leaseLeft - 1, 0);
#ifdef WRONG_EXTENDED_STOP
    runs = runs && (leaseLeft > 0 || !mayStart); /* an ordered stop may take its time */
#else
    runs = runs && leaseLeft > 0;
#endif
#ifndef WRONG_NO_HOLD
    mayStart = mayStart && leaseLeft > 0 /* SelfFencingGuard: the old order no longer counts */
#endif
  END
  od
}

proctype owner() {
  do
  /* It sends a beat. */
  WHEN(callAge == NONE && lastBeat < BEATS)
    lastBeat++; callAge = 0; callPlan = plan
  END

  /* The store writes the beat, and the call reads the orders. */
  WHEN(callAge != NONE && !callHasWritten)
    storedBeat = lastBeat; storedPlan = callPlan; callHasWritten = true;
    mayStart = !backupOrdered
  END

  /* The reply arrives. Lease.onBeatAcknowledged: a longer timeout counts once the store knows of it. */
  WHEN(callHasWritten)
    leaseLength = (callPlan == plan -> TIMEOUT(plan) : leaseLength);
    renew(callAge); endCall()
  END

  /* The call times out. If its write has not landed yet, it may do so after a newer one. */
  WHEN(callAge != NONE) endCall() END
  WHEN(lateBeat != 0)
    storedBeat = lateBeat; storedPlan = latePlan; lateBeat = 0; latePlan = 0
  END

#ifdef LINK
  /* The peer's promise arrives, and renews the lease like a reply. */
  WHEN(promiseInFlight != NONE) renew(promiseInFlight); promiseInFlight = NONE END
#endif

  /* It fetches the new plan. Lease.follow: a shorter timeout counts at once. */
  WHEN(plan < spec)
    plan = spec;
#ifndef WRONG_PLAN_NOT_SAVED
    savedPlan = plan;
#endif
#ifdef WRONG_LONGER_AT_ONCE
    leaseLength = TIMEOUT(plan);
#else
    leaseLength = MIN(leaseLength, TIMEOUT(plan));
#endif
    leaseLeft = MIN(leaseLeft, leaseLength)
  END

  /* It starts the service again, as soon as it has an order and a lease. */
  WHEN(mayStart && leaseLeft > 0) runs = true END

  /* A new beacon replaces the old one. It renews nothing before its first reply. */
  WHEN(true)
    endCall(); promiseInFlight = NONE; plan = savedPlan; leaseLength = 0;
#ifdef WRONG_RESTART
    leaseLeft = TIMEOUT(plan) /* counts from its own start */
#endif
  END
  od
}

proctype peer() {
  do
#ifdef LINK
  /* LinkSession.prepareNextMessage: it answers the owner's datagram with a promise, unless the owner is lost. */
  WHEN(lost == 0) promiseInFlight = 0; promiseAge = 0 END

  /* It sees the owner's beat in the store, or hears that the store has acknowledged it. */
  WHEN(lost == 0) watch(storedBeat) END
#ifdef WRONG_TRUST_ANNOUNCEMENT
  WHEN(lost == 0) watch(lastBeat) END /* or only hears that the beat was sent */
#endif

  /* It reads its orders. A beat that they name has been in the store. */
  WHEN(true)
    lost = lostInOrders; wait = waitInOrders;
    if :: lost != 0 -> watch(lost) :: else fi
  END

  /* LinkSession.advance: it releases the owner, a timeout after both its promise and that beat. */
  WHEN(lost != 0 && promiseAge >= wait && watchedAge >= wait) expiredBeat = lost END

  /* Its beacon restarts, reads its orders, and assumes that the old one has just made a promise. */
  WHEN(true)
    lost = lostInOrders; wait = waitInOrders; watchedBeat = lost; watchedAge = 0; promiseAge = 0
  END
#endif

  /* It starts the service. This is the guarantee. */
  WHEN(startOrdered) assert(!runs) END
  od
}

proctype controller() {
  do
  /* An operator applies the new spec. FormerPlans: the old timeout still counts, ... */
  WHEN(spec == 1) spec = 2; slowestTimeout = MAX(slowestTimeout, TIMEOUT(2)) END

  /* ... until a beat of the owner confirms the new plan (PlanEvidence). */
  WHEN(storedPlan == spec) slowestTimeout = TIMEOUT(spec) END

#ifdef LINK
  /* LinkPeers: it declares the owner lost. It may do so at any time, because safety must not
   * depend on how well a failure is detected. Only another beat takes that back. */
  WHEN(true) lostInOrders = storedBeat; waitInOrders = JUDGED_TIMEOUT END
  WHEN(lostInOrders != storedBeat) lostInOrders = 0; waitInOrders = 0 END
#endif

#if !defined(LINK) || defined(WRONG_NO_RELEASE)
  /* Liveness: it finds the same beat again after a timeout. A watcher's report says the same. */
  WHEN(true) watch(storedBeat) END
  WHEN(watchedBeat == storedBeat && watchedAge >= JUDGED_TIMEOUT) expiredBeat = storedBeat END
#endif

  /* Holders: it replaces the owner's order. Then it reads the owner's beat again, and orders the
   * start if the lease of that very beat has ended. */
  WHEN(true) backupOrdered = true END
#ifdef WRONG_ORDER_STAYS
  WHEN(expiredBeat == storedBeat) startOrdered = true END
#else
  WHEN(backupOrdered && expiredBeat == storedBeat) startOrdered = true END
#endif
  od
}

/* The owner serves under spec 1, and its first beat has just been acknowledged. */
init {
  atomic {
    if :: shortens = false :: shortens = true fi; /* spin tries both */
    leaseLength = TIMEOUT(1); leaseLeft = TIMEOUT(1); slowestTimeout = TIMEOUT(1);
    run clock(); run owner(); run peer(); run controller()
  }
}

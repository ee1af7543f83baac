# Bugs that somebody could make, one at a time: `was` occurs once in `file` and is replaced by
# `becomes`. Each has to be caught, by the simulation or by a test; see docs/mutants.md.
#   name: what the broken code does
controller/handover/Handovers:
  - name: moves although a late call of an earlier attempt may still land
    was: "if (late != null && s.now().isBefore(late)) {"
    becomes: "if (false) {"
  - name: takes from a silent node without powering it off first
    was: "if (s.cluster().fence() == Fencing.STOP && !leftInOrder) {"
    becomes: "if (false) {"
  - name: does not wait until the old owner has stopped
    was: "if (!gone && !late && !stopFailed) {"
    becomes: "if (false) {"
  - name: goes on although the old owner could not stop
    was: "if (!gone && s.cluster().isolation().action() != Isolation.Action.IGNORE) {"
    becomes: "if (false) {"
  - name: takes an accepted call for a move that is verified
    was: "if (s.allAt(owner)) {"
    becomes: "if (s.mine()) {"
  - name: tells nobody that the cloud refuses
    was: "if (!objections.isEmpty()) {"
    becomes: "if (false) {"
  - name: forgets that a call without an answer may land late
    was: "s.mine() && s.results().values().stream().noneMatch(Moved.Unknown.class::isInstance);"
    becomes: "s.mine();"
  - name: does not notice that the owner has rebooted
    was: "&& s.beat(s.assignment().owner()).filter(beat -> !beat.boot().equals(boot)).isPresent();"
    becomes: "&& false;"
  - name: goes on moving to a node that is gone, or may not have the group any more
    was: "return rebooted(s) || !s.choice().ownerAllowed();"
    becomes: "return rebooted(s);"
  - name: gives up a start before its time is over
    was: "Patience.isOver(s, phase) && !s.triesAgain(owner) && !blocked;"
    becomes: "!s.triesAgain(owner) && !blocked;"
  - name: never gives up a start
    was: "if (failed || (late && !isServing(s, now))) {"
    becomes: "if (false) {"
  - name: says that it serves before the new owner does
    was: "return s.group().exclusiveServices().isEmpty() || acknowledges(s, now.owner(), Progress.ACTIVE);"
    becomes: "return true;"
controller/handover/Patience:
  - name: blames a node that has not been told to start
    was: "!s.now().isBefore(phase.deadline()) && isTold(s);"
    becomes: "!s.now().isBefore(phase.deadline());"
  - name: gives a node that has been told to start more and more time
    was: "if (isTold(s) || justMoved || enough) {"
    becomes: "if (justMoved || enough) {"
controller/handover/Drift:
  - name: leaves an address where somebody else has put it
    was: "if (events.isEmpty()) {\n      return Optional.empty();"
    becomes: "if (true) {\n      return Optional.empty();"
controller/handover/PlacementDecision:
  - name: takes a part of a group for the whole
    was: "return inactive.isEmpty();"
    becomes: "return true;"
controller/handover/Beginning:
  - name: the epoch does not grow
    was: "s.epochs().next(),"
    becomes: "s.assignment().epoch(),"
  - name: one move too many in a window
    was: "recent.size() >= s.cluster().limits().maxMoves()"
    becomes: "recent.size() > s.cluster().limits().maxMoves()"
  - name: does not count moves
    was: "recent.add(s.now());"
    becomes: ""
  - name: forgets an outstanding call when a new handover begins
    was: "s.assignment().callsMayLandUntil(),"
    becomes: "null,"
  - name: asks no living owner to stop
    was: "return !s.isGone(from) || s.cluster().fence() == Fencing.STOP;"
    becomes: "return s.cluster().fence() == Fencing.STOP;"
  - name: takes the old owner to have stopped when it has only begun to
    was: "case Phase.Releasing releasing -> releasing.handover().from();"
    becomes: "case Phase.Releasing releasing -> null;"
  - name: a stop has no time
    was: "s.group().stopTime().plus("
    becomes: "java.time.Duration.ZERO.plus("
  - name: parks a group that is to stay after all, and is stopped
    was: "to.equals(releasing.handover().from());"
    becomes: "to.isEmpty();"
controller/handover/Epochs:
  - name: trusts nodes once the first has been waited for after a restore
    was: "return areOutdated() || trusted() < assignment.epoch() - 1;"
    becomes: "return areOutdated();"
  - name: forgets what was forgotten as soon as a handover begins
    was: "? underWay.trusted()"
    becomes: "? assignment.epoch()"
controller/handover/Word:
  - name: takes stopping for stopped
    was: "case STANDBY, FAILED -> true;\n              case STARTING, ACTIVE, STOPPING, STOP_FAILED, UNMANAGED -> false;"
    becomes: "case STANDBY, FAILED, STOPPING -> true;\n              case STARTING, ACTIVE, STOP_FAILED, UNMANAGED -> false;"
controller/handover/HandoverContext:
  - name: takes a node's word for stopped that is older than its orders
    was: "|| beat(node).filter(this::hasItsOrders).isPresent());"
    becomes: "|| beat(node).isPresent());"
  - name: takes an acknowledgement of an older epoch for one of this
    was: ".filter(report -> report.epoch() == assignment.epoch())"
    becomes: ""
  - name: takes the group's word although services still run
    was: "word.saysStopped() && word.servicesAreDown()"
    becomes: "word.saysStopped()"
  - name: one address at its place is enough
    was: ".allMatch(address -> new Place.AtNode(node).equals(places.get(address.name())));"
    becomes: ".anyMatch(address -> new Place.AtNode(node).equals(places.get(address.name())));"
controller/record/NodeRecord:
  - name: takes a node that was never seen for one that is gone
    was: "case SILENT, LEFT -> true;\n      case UNSEEN, PRESENT -> false;"
    becomes: "case SILENT, LEFT, UNSEEN -> true;\n      case PRESENT -> false;"
controller/decision/FirstStart:
  - name: does not wait for a node that cannot be read
    was: "case Verdict.NeverHeard _, Verdict.Unreadable _ -> true;"
    becomes: "case Verdict.Unreadable _ -> false;\n      case Verdict.NeverHeard _ -> true;"
controller/liveness/StaleBeats:
  - name: takes a beat of a boot that has ended for a newer one
    was: "record.node(node).endedBoots().contains(heard.beat().boot())"
    becomes: "record.node(node).endedBoots().size() > 9"
  - name: takes the same late beat for a boot that goes on
    was: "before.late().sequence() < late.sequence()"
    becomes: "before.late().sequence() != late.sequence()"
  - name: takes a late good-bye for a sign of life
    was: "&& !late.leaving();"
    becomes: ";"
controller/liveness/Liveness:
  - name: never hears a boot again that seemed to have ended
    was: "StaleBeats.goesOn(before, malformed.late())"
    becomes: "false"
  - name: a reporter's word alone makes a node silent
    was: "peerReport.isPresent() && looksOld"
    becomes: "peerReport.isPresent()"
  - name: takes a report about an older beat for one about this
    was: "&& missed.sequence() == accused.sequence();"
    becomes: ";"
  - name: two looks at once are enough to call a node silent
    was: "&& evidence.sinceFirstLook().compareTo(apart) >= 0;"
    becomes: ";"
  - name: two looks a beat apart are enough where no watcher has measured anything
    was: "peerReport.isPresent() ? spec.interval() : confirmationTime(spec)"
    becomes: "spec.interval()"
  - name: no fresh window after a hold
    was: " || inGraceWindow(evidence, spec)"
    becomes: ""
  - name: a node that was silent once is silent for ever
    was: "known.presence() == Presence.SILENT && !unmoved.isNegative()"
    becomes: "known.presence() == Presence.SILENT"
  - name: does not notice that a node says good-bye
    was: "case NodeReading.Heard heard when heard.beat().leaving() -> new Verdict.Left(heard.beat());"
    becomes: ""
  - name: an interval without a beat is as good as a timeout
    was: "boolean stale = unmoved.compareTo(spec.timeout()) >= 0;"
    becomes: "boolean stale = unmoved.compareTo(spec.interval()) >= 0;"
  - name: the wall clock of a node alone makes it silent
    was: "if ((peerReport.isEmpty() && !stale) || inGraceWindow(evidence, spec)) {"
    becomes: "if (since(beat.sent(), now).compareTo(spec.timeout()) >= 0) {\n      return new Verdict.Silent(beat, spec.timeout());\n    }\n    if ((peerReport.isEmpty() && !stale) || inGraceWindow(evidence, spec)) {"
controller/decision/Controller:
  - name: moves when every node is silent
    was: "if (allSilent(verdicts)) {"
    becomes: "if (false) {"
  - name: moves when too many clusters lose nodes at once
    was: "if (snapshot.losses() != null && snapshot.losses().exceedSelfPreservation()) {"
    becomes: "if (false) {"
  - name: moves in spite of maintenance
    was: "record.maintenance() || unreadable(verdicts)"
    becomes: "unreadable(verdicts)"
controller/decision/PlacementInput:
  - name: takes a node that cannot be read for one without attributes
    was: "ofReadableNodes(by.rule())"
    becomes: "by.rule()"
  - name: moves a group for a better node while its own cannot be read
    was: "if (isUnreadable(assignment.owner())) {"
    becomes: "if (false) {"
controller/decision/Moves:
  - name: constraints never end
    was: "return left.size() == record.constraints().size() ? record : record.withConstraints(left);"
    becomes: "return record;"
controller/decision/NodeStatusUpdate:
  - name: failures outlive a reboot
    was: "newBoot ? Map.of() : known.failures()"
    becomes: "known.failures()"
  - name: failures expire a moment too early
    was: "end != null && now.isAfter(end)"
    becomes: "end != null && !now.isBefore(end)"
controller/decision/NodeOrders:
  - name: goes back to an older epoch
    was: ".filter(later -> later.epoch() > order.epoch())"
    becomes: ".filter(later -> false)"
  - name: a rebooted owner is told to go on
    was: "&& boot.equals(assignment.ownerBoot())"
    becomes: ""
  - name: services start before the address is there
    was: "group.overlap() || moving.handover().cause() instanceof Cause.Drift;"
    becomes: "true;"
  - name: the new owner starts while the old one still stops
    was: "case Phase.Stopped _, Phase.Releasing _ -> false;"
    becomes: "case Phase.Stopped _ -> false;\n      case Phase.Releasing _ -> true;"
controller/record/Failures:
  - name: a cleanup forgives nothing
    was: "reported - forgiven, 0"
    becomes: "reported, 0"
controller/EvaluationRun:
  - name: acts although it has lost the race
    was: "return ++conflicts > MAX_CONFLICTS ? new Outcome.Overtaken() : overtaken();"
    becomes: "version = found.version();"
  - name: acts although it does not know whether its commit took effect
    was: "return new Outcome.Unavailable(unknown.detail());\n        }\n      }\n    }\n    knownVersion"
    becomes: "version = found.version();\n        }\n      }\n    }\n    knownVersion"
  - name: does not look again before a call
    was: "return ports.store().read(cluster) instanceof Reading.Found found\n        && found.record().hasSameDecisionsAs(known);"
    becomes: "return true;"
  - name: moves before it has committed
    was: "boolean worthIt = changed &&"
    becomes: "act(next, version, decision, readings);\n    boolean worthIt = changed &&"
controller/OutboxRelay:
  - name: strikes alerts that nobody got
    was: "if (notified(record, entry, waiting)) {"
    becomes: "notified(record, entry, waiting);\n      {"
  - name: takes a failed delivery for one that came through
    was: "troubles.add(\"alert \" + entry.id() + \": \" + failed.detail());\n        yield waiting > MAX_FAILED;"
    becomes: "troubles.add(\"alert \" + entry.id() + \": \" + failed.detail());\n        yield true;"
  - name: sends mail although the journal has nothing of it
    was: "troubles.add(\"journal: \" + e.getMessage());\n      return;"
    becomes: "troubles.add(\"journal: \" + e.getMessage());"
controller/OrderSender:
  - name: tells each node only once
    was: "told == null || (told.revision() < wanted.revision() && !told.sameAs(wanted))"
    becomes: "told == null"
  - name: tells one to start whatever lies there for the former owner
    was: "notTaken.addAll(letter.takesAway());"
    becomes: ""
  - name: leaves a node that left nonsense what it was told
    was: "NodeOrders.without(given, told, wanted)"
    becomes: "told"
controller/placement/Sum:
  - name: a preference beats a ban
    was: "if (a <= -INFINITY || b <= -INFINITY) {\n      return -INFINITY;"
    becomes: "if ((a <= -INFINITY || b <= -INFINITY) && a < INFINITY && b < INFINITY) {\n      return -INFINITY;"
controller/placement/BestNode:
  - name: a score of zero is not enough
    was: "&& table.worth(member, node) >= 0"
    becomes: "&& table.worth(member, node) > 0"
  - name: goes to any node that is as good
    was: "&& table.worth(member, best) > 0"
    becomes: "&& false"
controller/placement/DependentScores:
  - name: what stays draws along what it is only better off beside
    was: "absolute && link.absolute()"
    becomes: "true"
controller/placement/LocalScores:
  - name: one failure more than the threshold
    was: "&& failCount.count() >= threshold"
    becomes: "&& failCount.count() > threshold"
  - name: stickiness of one does not count
    was: "&& stickiness >= 1"
    becomes: "&& stickiness > 1"
  - name: a ban outlives its time
    was: "&& !wish.isOver(table.problem.now())"
    becomes: ""
beacon/loop/StandingOrders:
  - name: follows orders for another boot
    was: "if (!orders.boot().equals(boot)) {"
    becomes: "if (false) {"
  - name: follows late orders
    was: "return sentAt < changed"
    becomes: "return false"
  - name: takes orders of a cluster that was created anew for late ones
    was: "return sentAt < changed"
    becomes: "return true"
  - name: follows an order of an older epoch
    was: "if (before != null && !anew && order.epoch() < before.epoch()) {"
    becomes: "if (false) {"
beacon/loop/IsolationGuard:
  - name: an isolated node goes on serving
    was: "if (now < deadline()) {"
    becomes: "if (true) {"
  - name: an isolated node serves again at the first answer
    was: "|| sentAt - contact >= timeout;"
    becomes: "|| true;"
  - name: measures its isolation by when the answer came
    was: "heard = Math.max(heard, sentAt);"
    becomes: "heard = Math.max(heard, sentAt + 5_000_000_000L);"
beacon/loop/PeerWatch:
  - name: does not notice that a peer goes on beating
    was: "|| old.sequence() != fresh.sequence();"
    becomes: ";"
  - name: holds its own freeze against its peers
    was: "void beginAnew(long now) {\n    sights.clear();"
    becomes: "void beginAnew(long now) {"
beacon/loop/Group:
  - name: says standby while services still stop
    was: "yield stuck ? Progress.STOP_FAILED : Progress.STOPPING;"
    becomes: "yield stuck ? Progress.STOP_FAILED : Progress.STANDBY;"
  - name: hides that a service does not stop
    was: "boolean stuck = anyExclusiveStuck() || (isBlocked() && drive() == Drive.DOWN);"
    becomes: "boolean stuck = false;"
  - name: stops a service before those that need it are down
    was: "&& dependentsAreDown(i)\n        && !isHeldUp(i)) {"
    becomes: "&& !isHeldUp(i)) {"
  - name: never gives up
    was: "return threshold > 0 && faults.count() >= threshold;"
    becomes: "return false;"
beacon/loop/BeatRhythm:
  - name: a beat without an answer blocks all others
    was: "if (inFlight != 0 && now >= nextWake(false)) {"
    becomes: "if (false) {"

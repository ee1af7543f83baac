# Bugs that somebody could make, one at a time: `was` occurs once in `file` and is replaced by
# `becomes`. Each has to be caught, by the simulation or by a test; see internals/mutants.md.
#   name: what the broken code does
controller/handover/Handovers:
  - name: takes from an unclean node without powering it off
    was: "if (!unclean.isEmpty()) {"
    becomes: "if (!unclean.isEmpty() && context.cluster().fence() == Fencing.NONE) {"
  - name: continues although the old owner could not stop
    was: "if (!unclean.isEmpty()) {"
    becomes: "if (!unclean.isEmpty() && context.cluster().fence() == Fencing.STOP) {"
  - name: does not wait until the old owner has stopped
    was: "if (!Holders.otherHoldersInState(context, assignment, StopStatus.STOPPING).isEmpty()) {"
    becomes: "if (false) {"
  - name: orders the start while another node holds the group
    was: "if (!moving.ordersStart() && !assignment.otherHolders().isEmpty()) {"
    becomes: "if (false) {"
  - name: overlaps while another node holds the group
    was: "if ((overlap || restarts || awaitedGroup != null) && !next.otherHolders().isEmpty()) {"
    becomes: "if (false) {"
  - name: fences a holder whose backup order is not stored yet
    was: "extendStopDeadlineUntilNodesMayStop(context, assignment))"
    becomes: "assignment)"
  - name: counts the wait for a release as time of the move
    was: "Objects.requireNonNullElse(moving.moved(), context.now())"
    becomes: "context.now()"
  - name: starts services before the address has moved
    was: "new Phase.Moving(handover, null, overlap, handover.arrived(), null, false)"
    becomes: "Phase.Moving.awaitingCall(handover, null, true)"
  - name: ignores a holder that returns during the move
    was: "!phase.ordersStart()\n        &&"
    becomes: "false && "
  - name: gives up a start before its deadline
    was: "&& !context.now().isBefore(phase.deadline())"
    becomes: ""
  - name: never gives up a start
    was: "if (failure != null) {"
    becomes: "if (false) {"
  - name: reports a start before the owner does
    was: "return context.group().exclusiveServices().isEmpty()"
    becomes: "return true"
  - name: blames an owner that has no start order
    was: "isOverdue = isOrderStored &&"
    becomes: "isOverdue ="
  - name: extends the deadline of an owner that has its order
    was: "isOrderStored ? phase.deadline() :"
    becomes: ""
  - name: takes a part of a group for the whole
    was: "if (inactive.isEmpty()) {"
    becomes: "if (true) {"
  - name: moves although an earlier call may still take effect
    was: "if (nextCallAt == null || !context.now().isBefore(nextCallAt)) {"
    becomes: "if (true) {"
controller/handover/AddressCheck:
  - name: takes an accepted call for a verified move
    was: "(!mayBeStale && areShownAtDestination("
    becomes: "context.hasMadeMoveCalls() || (!mayBeStale && areShownAtDestination("
  - name: one address at the owner is enough
    was: ".allMatch(address -> place.equals("
    becomes: ".anyMatch(address -> place.equals("
  - name: does not report that the cloud refuses
    was: "if (!refusals.isEmpty()) {"
    becomes: "if (false) {"
  - name: forgets that an unanswered call may take effect later
    was: "instanceof Moved.Unknown)"
    becomes: "instanceof Moved.NotCurrent)"
  - name: forgets the unanswered call of an earlier attempt
    was: "context.now().isBefore(earlier) ? earlier : null"
    becomes: "null"
  - name: does not move a drifted address back
    was: "if (events.isEmpty()) {"
    becomes: "if (true) {"
controller/handover/HandoverStart:
  - name: does not notice that the owner has rebooted
    was: " || rebooted) {"
    becomes: ") {"
  - name: continues a handover to a node that may not have the group
    was: "if (!chosenNode.equals(assignment.owner()) ||"
    becomes: "if ((assignment.phase().handoverUnderWay() == null && !chosenNode.equals(assignment.owner())) ||"
  - name: does not count moves
    was: "moves.add(context.now());"
    becomes: ""
  - name: gives a stop no time
    was: "context.stopDeadline(assignment)"
    becomes: "context.now()"
  - name: counts a return to the former owner as a move
    was: "&& !to.equals(previousOwner)"
    becomes: ""
  - name: lets the owner restart beside another holder
    was: "if (wouldStartWhileHeldElsewhere(context, assignment, gainsResources))"
    becomes: "if (false)"
  - name: extends a partial start order beside another holder
    was: "wouldStartWhileHeldElsewhere(context, assignment, gainsResources)"
    becomes: "wouldStartWhileHeldElsewhere(context, assignment, false)"
  - name: does not let the former owner probe a new service
    was: ".withAwaitingInspection(servicesAwaitingInspection(context, assignment))"
    becomes: ""
controller/handover/Holders:
  - name: a new record trusts a node with the orders of its predecessor
    was: "&& !record.hasIssued(orders)"
    becomes: "&& false"
  - name: ignores a node that runs the group without an order
    was: "holders.putIfAbsent(node, Holder.inferred(previousEpoch));"
    becomes: ""
  - name: accepts a report that is older than the backup order
    was: "rebooted || report.epoch() > holder.epoch()"
    becomes: "rebooted || report.epoch() >= holder.epoch()"
  - name: clears a node whose start order is still stored
    was: "isStartOrderRevoked(context, node, holder) &&"
    becomes: ""
  - name: link - does not wait for the release
    was: "&& !mayLostNodeStillServe(context, node)"
    becomes: ""
  - name: trusts a failure under a partial order
    was: " && !holder.partial()"
    becomes: ""
  - name: clears an offline node that left a service running
    was: "leftRunning ? STOPPING : STOPPED"
    becomes: "STOPPED"
  - name: clears a node that cannot be read
    was: "case LivenessVerdict.Unreadable _ -> STOPPING;"
    becomes: "case LivenessVerdict.Unreadable _ -> STOPPED;"
  - name: takes stopping for stopped
    was: "progress() == Progress.BACKUP || onlyUnmanaged"
    becomes: "true"
  - name: trusts the group's report although services still run
    was: "onlyUnmanaged) && !runsGroup()"
    becomes: "onlyUnmanaged)"
  - name: powers a node off on its peers' word
    was: "unreachable.isOnlyReportedLostByPeers() ? STOPPED : UNCLEAN"
    becomes: "UNCLEAN"
  - name: plans - relies on a self-fencing that the node has not confirmed
    was: "&& !record.worstCasePlansOf(node).selfFences();"
    becomes: "&& false;"
controller/record/ClusterRecord:
  - name: plans - judges a node by the times of the newest spec
    was: "previousPlans == null ? spec.beat() : previousPlans.slowerBeatTiming(spec.beat())"
    becomes: "spec.beat()"
controller/change/DropBeforeAdd:
  - name: plans - starts a new service while a dropped one may run
    was: "previousPlansAfterApply(record, next, node).mayRunDroppedService()"
    becomes: "false"
controller/liveness/Evidence:
  - name: believes the epochs of a former record
    was: "record.isObeyedBy(beat)"
    becomes: "true"
controller/orders/LinkPeers:
  - name: link - a node that has shut down still has to promise
    was: "presence == Presence.SHUT_DOWN || isBootingMember"
    becomes: "isBootingMember"
controller/record/Assignment:
  - name: the epoch does not grow
    was: "epoch + 1,"
    becomes: "epoch,"
  - name: forgets an outstanding call when a new handover begins
    was: "initialPhase,\n        callsMayLandUntil,"
    becomes: "initialPhase, null,"
  - name: does not record the owner as a holder
    was: "if (owner != null && phase.ordersStart()) {"
    becomes: "if (false) {"
  - name: a rebooted owner is told to go on
    was: "&& boot.equals(ownerBoot)"
    becomes: ""
controller/record/Phase:
  - name: the new owner starts while the old one still stops
    was: "case Stopped _, Releasing _, Waiting _ -> false;"
    becomes: "case Stopped _, Releasing _, Waiting _ -> true;"
controller/evaluation/CloudCalls:
  - name: does not check the record before a call
    was: "stored -> stored.hasSameDecisionsAs(record)"
    becomes: "stored -> true"
controller/evaluation/OrderSender:
  - name: sends orders to each node only once
    was: "!storedOrders.equalsIgnoringRevision(newOrders)"
    becomes: "false"
  - name: does not revoke the orders of a node whose beat is malformed
    was: "storedOrders == null && !(reading instanceof"
    becomes: "!(reading instanceof"
controller/selection/ConstraintsInForce:
  - name: takes a node that cannot be read for one without attributes
    was: "restrictToReadableNodes(rule), score"
    becomes: "rule, score"
controller/record/NodeRecord:
  - name: keeps an owner that has fenced itself
    was: "return selfFenced != null && selfFenced.lasts();"
    becomes: "return false;"
  - name: a cleanup forgives nothing
    was: "reported - forgiven, 0"
    becomes: "reported, 0"
  - name: takes a node that was never seen for one that is gone
    was: "case UNREACHABLE, SHUT_DOWN -> true;\n      case NEVER_SEEN, ONLINE -> false;"
    becomes: "case UNREACHABLE, SHUT_DOWN, NEVER_SEEN -> true;\n      case ONLINE -> false;"
controller/selection/MoveLimit:
  - name: allows one move too many in a window
    was: "moves.size() < limits.maxMoves()"
    becomes: "moves.size() <= limits.maxMoves()"
controller/adoption/FirstStart:
  - name: does not wait for a node that cannot be read
    was: "case LivenessVerdict.NeverHeard _, LivenessVerdict.Unreadable _ -> true;"
    becomes: "case LivenessVerdict.Unreadable _ -> false;\n      case LivenessVerdict.NeverHeard _ -> true;"
controller/liveness/StaleBeats:
  - name: takes a beat of a boot that has ended for a newer one
    was: "&& isFromEndedBoot(record.node(node), heard)"
    becomes: "&& record.node(node).endedBoots().size() > 9"
  - name: takes the same late beat for a boot that goes on
    was: "staleBeat.uptime().minus(firstReading.beatOfEndedBoot().uptime())"
    becomes: "staleBeat.uptime().minus(firstReading.beatOfEndedBoot().uptime()).abs()"
  - name: takes a late good-bye for a sign of life
    was: "&& !staleBeat.leaving();"
    becomes: ";"
controller/liveness/Liveness:
  - name: never hears a boot again that seemed to have ended
    was: "StaleBeats.isBootStillRunning(\n                firstReading, malformed.beatOfEndedBoot(), delayBeforeSecondRead(spec))"
    becomes: "false"
  - name: a reporter's word alone makes a node unreachable
    was: "reportedSilence.isPresent() && looksOld"
    becomes: "reportedSilence.isPresent()"
  - name: takes a report about an older beat for one about this
    was: "&& report.sequence() == lastBeat.sequence();"
    becomes: ";"
  - name: two looks at once are enough to call a node unreachable
    was: "&& evidence.sinceFirstRead().compareTo(minTimeBetweenReads) >= 0;"
    becomes: ";"
  - name: two looks a beat apart are enough where no watcher has measured anything
    was: "delayBeforeSecondRead(spec).plus(quietDelay)"
    becomes: "spec.interval()"
  - name: no fresh window after a hold
    was: "|| isInGracePeriod(evidence, spec)"
    becomes: ""
  - name: a node that was unreachable once is unreachable for ever
    was: "nodeRecord.presence() == Presence.UNREACHABLE && !unchangedFor.isNegative()"
    becomes: "nodeRecord.presence() == Presence.UNREACHABLE"
  - name: does not notice that a node says good-bye
    was: "case NodeReading.Heard heard when heard.beat().leaving() ->\n          new LivenessVerdict.ShutDown(heard.beat());"
    becomes: ""
  - name: an interval without a beat is as good as a timeout
    was: "unchangedFor.compareTo(spec.timeout().plus(quietDelay)) >= 0"
    becomes: "unchangedFor.compareTo(spec.interval()) >= 0"
  - name: the wall clock of a node alone makes it unreachable
    was: "if ((reportedSilence.isEmpty() && !stale) || isInGracePeriod(evidence, spec)) {"
    becomes: "if (nonNegativeTimeBetween(beat.sent(), now).compareTo(spec.timeout()) >= 0) {\n      return LivenessVerdict.Unreachable.afterBeat(beat, spec.timeout());\n    }\n    if ((reportedSilence.isEmpty() && !stale) || isInGracePeriod(evidence, spec)) {"
controller/Controller:
  - name: reports nothing in a round that calls the cloud
    was: "= Warnings.update(snapshot, decision)"
    becomes: "= decision.groupsToMove().isEmpty() ? Warnings.update(snapshot, decision) : decision.next()"
  - name: never ends maintenance by its lifetime
    was: "until == null || now.isBefore(until)"
    becomes: "true"
  - name: moves when every node is unreachable
    was: "if (liveness.allUnreachable()) {"
    becomes: "if (false) {"
  - name: moves in spite of maintenance
    was: "record.maintenance() || liveness.allUnreadable()"
    becomes: "liveness.allUnreadable()"
controller/selection/PlacementInput:
  - name: moves a group for a better node while its own cannot be read
    was: "if (isHeartbeatUnreadable(assignment.owner())) {"
    becomes: "if (false) {"
controller/record/RuntimeConstraints:
  - name: constraints never end
    was: "return remove(record, constraint -> constraint.isExpired(now));"
    becomes: "return record;"
controller/liveness/NodeStatusUpdate:
  - name: failures outlive a reboot
    was: "mayBeSameBoot ? nodeRecord.failures() : Map.of()"
    becomes: "nodeRecord.failures()"
  - name: counts the failures of an overtaken beat
    was: "beat.sequence() > before.sequence()"
    becomes: "beat.sequence() != before.sequence()"
  - name: failures expire a moment too early
    was: "expiry != null && now.isAfter(expiry)"
    becomes: "expiry != null && !now.isBefore(expiry)"
controller/orders/NodeOrders:
  - name: does not notice a restore
    was: "stored.revision() > version"
    becomes: "false"
controller/evaluation/EvaluationRun:
  - name: acts although it has lost the race
    was: "return handleCommitConflict();\n        }\n        case Commit.TooLarge"
    becomes: "version = found.version();\n        }\n        case Commit.TooLarge"
  - name: acts although it does not know whether its commit took effect
    was: "return new Outcome.Unavailable(unknown.detail());\n        }\n      }\n    }\n    knownVersion"
    becomes: "version = found.version();\n        }\n      }\n    }\n    knownVersion"
  - name: moves before it has committed
    was: "boolean needsCommit =\n        changed &&"
    becomes: "cloud.executeDecision(record, next, decision);\n    boolean needsCommit = changed &&"
controller/evaluation/OutboxRelay:
  - name: strikes alerts that nobody got
    was: "else if (trySendAlert(topic, record, entry)) {"
    becomes: "else if (trySendAlert(topic, record, entry) || true) {"
  - name: takes a failed delivery for one that came through
    was: "problems.add(\"alert \" + entry.id() + \": \" + failed.detail());\n        yield false;"
    becomes: "problems.add(\"alert \" + entry.id() + \": \" + failed.detail());\n        yield true;"
  - name: sends mail although the journal has nothing of it
    was: "attemptedIds.add(entry.id()));\n      return false;"
    becomes: "journaledIds.add(entry.id()));"
placement/Sum:
  - name: a preference beats a ban
    was: "if (a <= -INFINITY || b <= -INFINITY) {\n      return -INFINITY;"
    becomes: "if ((a <= -INFINITY || b <= -INFINITY) && a < INFINITY && b < INFINITY) {\n      return -INFINITY;"
placement/Allocation:
  - name: a score of zero is not enough
    was: "&& table.effectiveScore(member, node) >= 0"
    becomes: "&& table.effectiveScore(member, node) > 0"
  - name: goes to any node that is as good
    was: "&& table.effectiveScore(member, best) > 0"
    becomes: "&& false"
placement/Links:
  - name: what stays draws along what it is only better off beside
    was: "allInfinite && link.hasInfiniteScore()"
    becomes: "true"
placement/LocalScores:
  - name: one failure more than the threshold
    was: "failCount.count(), threshold"
    becomes: "failCount.count() - 1, threshold"
  - name: stickiness of one does not count
    was: "&& stickiness >= 1"
    becomes: "&& stickiness > 1"
  - name: a ban outlives its time
    was: "&& !constraint.hasExpired(table.problem.now())"
    becomes: ""
beacon/loop/orders/AcceptedOrders:
  - name: follows orders for another boot
    was: "if (!orders.boot().equals(boot)) {"
    becomes: "if (false) {"
  - name: follows late orders
    was: "return sentAtNanos < changedAtNanos"
    becomes: "return false"
  - name: takes orders of a cluster that was created anew for late ones
    was: "return sentAtNanos < changedAtNanos"
    becomes: "return true"
  - name: starts without the plan
    was: "lacksPlan ? restrictUntilPlanArrives(order) : order"
    becomes: "order"
beacon/loop/lease/SelfFencingGuard:
  - name: a self-fenced node goes on serving
    was: "if (nowNanos < lease.stopAtNanos()) {"
    becomes: "if (true) {"
  - name: a self-fenced node serves again at the first answer
    was: "|| sentAtNanos - contactRestoredNanos >= heartbeatTimeoutNanos;"
    becomes: "|| true;"
  - name: measures its self-fencing by when the answer came
    was: "lease.onBeatAcknowledged(sentAtNanos);"
    becomes: "lease.onBeatAcknowledged(sentAtNanos + 5_000_000_000L);"
  - name: lease - nothing kills the services without the beacon
    was: "new Action.SaveLease(next, kills)"
    becomes: "new Action.SaveLease(next, List.of())"
  - name: lease - reboots a node that runs nothing
    was: "&& !rebooting && needsReboot()"
    becomes: "&& !rebooting"
beacon/loop/lease/Lease:
  - name: lease - a restarted beacon begins a new lease
    was: "stopAtNanos = saved.stopAtNanos();\n      endNanos = saved.endNanos();"
    becomes: ""
beacon/loop/BeaconLoop:
  - name: lease - every pause extends the lease
    was: "postponeStop(Nanos.after(nowNanos, scheduler.timeoutNanos()));"
    becomes: "renew(nowNanos - scheduler.timeoutNanos());"
beacon/loop/time/PauseDetector:
  - name: lease - takes overdue work for a pause
    was: "Math.clamp(workDueNanos, nowNanos,"
    becomes: "Math.min(workDueNanos, "
beacon/loop/peer/PeerWatch:
  - name: does not notice that a peer goes on beating
    was: "|| old.sequence() != fresh.sequence()) {"
    becomes: ") {"
  - name: holds its own freeze against its peers
    was: "void resetAfterPause(long nowNanos) {\n    lastSeen.clear();"
    becomes: "void resetAfterPause(long nowNanos) {"
beacon/loop/service/Group:
  - name: says backup while services still stop
    was: "yield stuck ? Progress.STOP_FAILED : Progress.STOPPING;"
    becomes: "yield stuck ? Progress.STOP_FAILED : Progress.BACKUP;"
  - name: hides that a service does not stop
    was: "yield stuck ? Progress.STOP_FAILED : Progress.STOPPING;"
    becomes: "yield Progress.STOPPING;"
  - name: stops a service before those that need it are down
    was: "return areDependentsDown(memberIndex) && !isNeededByUnmanagedService(memberIndex);"
    becomes: "return !isNeededByUnmanagedService(memberIndex);"
  - name: never gives up
    was: "(member.failures().hasUsedUpRestarts() && !isOptional(member))"
    becomes: "false"
beacon/loop/beat/BeatScheduler:
  - name: a beat without an answer blocks all others
    was: "if (inFlightSequence != 0 && nowNanos >= replyDeadlineNanos()) {"
    becomes: "if (false) {"
beacon/loop/peer/LinkSession:
  - name: link - promises to a lost peer
    was: "boolean promise = peer.lost() == null;"
    becomes: "boolean promise = true;"
  - name: link - releases before its promise has ended
    was: "Math.max(promiseGivenNanos, lostBeatKnownNanos)"
    becomes: "lostBeatKnownNanos"
  - name: link - accepts replays
    was: "message.sentAt() <= lastReceived.sentAt()"
    becomes: "false"
  - name: link - counts a promise from its arrival
    was: "Math.max(promiseReceivedNanos, message.echo())"
    becomes: "nowNanos"
beacon/loop/peer/PeerLink:
  - name: link - one promise is enough
    was: "Math.min(oldestNanos, session.promiseReceivedNanos())"
    becomes: "session.promiseReceivedNanos()"
controller/liveness/LinkEvidence:
  - name: link - a broken link is a lost node
    was: "ownReport.state(peer).isUp() && linkReportOf(peer).peers().contains(lostReport)"
    becomes: "linkReportOf(peer).state(beat.node()) == State.LOST"
  - name: link - failsafe ignores new orders
    was: "order -> hasCarriedOutOrder(beat, order)"
    becomes: "order -> true"
controller/operation/MoveAndBan:
  - name: grants a ban, but does not store it
    was: "RuntimeConstraints.add(clearMovesAndBans(name, node), requested),"
    becomes: "request.resetMoveLimit(name),"
controller/operation/Operations:
  - name: grants standby, but does not store it
    was: "record.node(node).withStandby(standby)"
    becomes: "record.node(node).withStandby(false)"
controller/evaluation/OutboxFlush:
  - name: removes a destroyed cluster before its alerts are sent
    was: "cleared.isDestroyed()\n        && cleared.outbox().isEmpty()\n        &&"
    becomes: "cleared.isDestroyed() && "
controller/liveness/OutsideCheckUpdate:
  - name: outside check - counts although it has never passed
    was: "!isCheckInEffectFor(node)"
    becomes: "false"
  - name: outside check - never moves the group
    was: "RuntimeConstraints.has(record, Kind.OUTSIDE_CHECK_FAILED, group.name(), owner)"
    becomes: "true"
beacon/loop/probe/OutsideChecks:
  - name: outside check - reports a failure as a pass
    was: "targetCheck.failure));"
    becomes: "null));"
controller/port/AttemptTimeout:
  - name: never waits longer for a slow cloud
    was: "return isExtended(nowNanos) ? LONGEST : normalTimeout;"
    becomes: "return normalTimeout;"

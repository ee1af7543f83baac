package dev.handoff.tools.simulate;

import dev.handoff.importer.cib.Element;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.model.UnsupportedFeatureException;
import dev.handoff.placement.Member.FailCount;
import dev.handoff.placement.Member.Reaction;
import dev.handoff.tools.simulate.Operation.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replays the operations of one resource on one node, to find whether it runs there and what effect
 * its failures have.
 */
final class OperationHistory {

  private static final int OK = 0;
  private static final int NOT_INSTALLED = 5;
  private static final int NOT_RUNNING = 7;
  private static final int DEGRADED = 190;

  private final Cib cib;
  private final CibResource resource;
  private Duration failureTimeout;
  private final @Nullable FailCount failCount;
  private final boolean managed;

  private final Digests digests;
  private final List<Operation> operations = new ArrayList<>();

  private boolean active;
  private boolean failCountCleared;
  private OnFail onFail = OnFail.IGNORE;
  private @Nullable String lastFailure;
  private final Set<Reaction> persistent = EnumSet.noneOf(Reaction.class);

  OperationHistory(
      Cib cib,
      CibResource resource,
      Duration failureTimeout,
      @Nullable FailCount failCount,
      boolean managed) {
    this.cib = cib;
    this.resource = resource;
    this.failureTimeout = failureTimeout;
    this.failCount = failCount;
    this.managed = managed;
    this.digests = new Digests(cib);
  }

  void replay(List<Element> entries)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    for (Element entry : entries) {
      Operation operation = Operation.read(entry);
      if (operation.status() == Status.PENDING) {
        refusePending(operation);
      } else {
        // On a tie the later entry comes first, as in Pacemaker's list.
        operations.addFirst(operation);
      }
    }
    operations.sort(
        Comparator.comparingLong(Operation::callId)
            .thenComparing(
                o -> o.lastChange() == null ? Instant.MIN : o.lastChange(),
                Comparator.naturalOrder()));
    for (Operation operation : operations) {
      replay(operation);
    }
  }

  private void refusePending(Operation operation) throws UnsupportedFeatureException {
    if (!operation.task().equals("monitor")) {
      throw new UnsupportedFeatureException(
          "a %s of resource %s is under way".formatted(operation.task(), resource.id()));
    }
  }

  boolean isActive() {
    return active;
  }

  /** Returns whether the fail-count is cleared because the parameters have changed. */
  boolean isFailCountCleared() {
    return failCountCleared;
  }

  /** Returns whether a configuration change requires a restart of the running resource. */
  boolean needsRestart() throws MalformedConfigurationException, UnsupportedFeatureException {
    for (Operation operation : operations.subList(lastStart(), operations.size())) {
      boolean comparable =
          operation.interval() > 0
              || operation.task().equals("monitor")
              || operation.task().equals("start");
      if (comparable && isRestart(operation)) {
        return true;
      }
    }
    return false;
  }

  private boolean isRestart(Operation operation)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    if (operation.interval() > 0 && resource.operation(operation.key()) == null) {
      return false;
    }
    return switch (digests.since(resource, operation.entry())) {
      case NONE -> false;
      case RESTART -> true;
      case OTHER, UNKNOWN ->
          operation.interval() == 0 && operation.entry().get("op-restart-digest") == null;
    };
  }

  /**
   * Returns the index of the latest start, or else of the first successful monitor after the latest
   * stop.
   */
  private int lastStart() {
    int stop = -1;
    int start = -1;
    int implied = -1;
    for (int i = 0; i < operations.size(); i++) {
      Operation operation = operations.get(i);
      if (operation.task().equals("stop") && operation.status() == Status.DONE) {
        stop = i;
      } else if (operation.task().equals("start")) {
        start = i;
      } else if (implied <= stop && operation.task().equals("monitor") && operation.rc() == OK) {
        implied = i;
      }
    }
    start = start >= 0 ? start : implied;
    return start < stop ? operations.size() : Math.max(start, 0);
  }

  /** Returns the reactions to the failures, other than recovery. */
  Set<Reaction> reactions() {
    Set<Reaction> reactions = EnumSet.noneOf(Reaction.class);
    reactions.addAll(persistent);
    switch (onFail) {
      case IGNORE, RECOVER -> {}
      case MIGRATE -> reactions.add(Reaction.BAN);
      case BLOCK -> reactions.add(Reaction.BLOCK);
      case STOP -> reactions.add(Reaction.STOP);
      case STANDBY -> reactions.add(Reaction.STANDBY);
    }
    return reactions;
  }

  boolean needsRecovery() {
    return onFail != OnFail.IGNORE && onFail != OnFail.BLOCK;
  }

  private void replay(Operation op)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    switch (op.task()) {
      case "notify", "meta-data" -> {
        return;
      }
      case "promote", "demote", "migrate_to", "migrate_from" ->
          throw new UnsupportedFeatureException(
              "a %s of resource %s".formatted(op.task(), resource.id()));
      default -> {}
    }
    if (op.rc() == 8 || op.rc() == 9 || op.rc() == DEGRADED + 1) {
      throw new UnsupportedFeatureException("resource %s was promoted".formatted(resource.id()));
    }
    boolean expired = op.status() != Status.NOT_INSTALLED && hasExpired(op);
    if (!expired && op.lastFailure() && clearsFailCount(op)) {
      failCountCleared = true;
    }
    Outcome outcome = interpret(op);
    if (expired && op.isMaskable() && op.rc() != op.targetRc()) {
      active = false;
      return;
    }
    if (expired && outcome.rc() != op.targetRc()) {
      return;
    }
    if (op.isMaskable()) {
      active = false;
      persistent.add(Reaction.BAN);
      return;
    }
    if (outcome.status() == Status.DONE) {
      succeed(op, outcome.rc());
    } else {
      fail(op, outcome);
    }
  }

  private boolean clearsFailCount(Operation op)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    if (!op.task().equals("start") && !op.task().equals("monitor")) {
      return false;
    }
    return switch (digests.since(resource, op.entry())) {
      case NONE, UNKNOWN -> false;
      case RESTART, OTHER -> true;
    };
  }

  private record Outcome(int rc, Status status) {}

  /** Interprets the result against the expected one. */
  private Outcome interpret(Operation op) throws UnsupportedFeatureException {
    int rc = op.task().equals("monitor") && op.rc() == DEGRADED ? OK : op.rc();
    if (op.isMaskable()) {
      return new Outcome(NOT_RUNNING, Status.DONE);
    }
    if (op.status() != Status.DONE && op.status() != Status.ERROR) {
      return new Outcome(rc, op.status());
    }
    Status status = rc == op.targetRc() ? Status.DONE : Status.ERROR;
    switch (rc) {
      case OK -> {
        if (op.isProbe() && op.targetRc() == NOT_RUNNING) {
          status = Status.DONE;
        }
      }
      case NOT_RUNNING -> {
        if (op.isProbe() || op.targetRc() == rc || !managed) {
          status = Status.DONE;
          active = false;
          onFail = OnFail.IGNORE;
        }
      }
      case 6 -> status = Status.ERROR_FATAL;
      case 3 -> status = op.interval() == 0 ? hard(op) : Status.OTHER_ERROR;
      case NOT_INSTALLED, 2, 4 -> status = hard(op);
      default -> status = Status.ERROR;
    }
    return new Outcome(rc, status);
  }

  /** In Pacemaker, a stop that can never succeed pins the resource despite later operations. */
  private Status hard(Operation op) throws UnsupportedFeatureException {
    if (op.task().equals("stop")) {
      throw failedStop();
    }
    return Status.ERROR_HARD;
  }

  private UnsupportedFeatureException failedStop() {
    return new UnsupportedFeatureException("a failed stop of resource " + resource.id());
  }

  private void succeed(Operation op, int rc) {
    boolean clears = false;
    if (rc == NOT_INSTALLED) {
      active = false;
    } else if (rc == NOT_RUNNING) {
      clears = true;
    } else if (op.task().equals("monitor")) {
      clears = op.key().equalsIgnoreCase(lastFailure);
      active = true;
    } else if (op.task().equals("stop")) {
      active = false;
      clears = true;
    } else {
      clears = op.task().equals("start");
      active = true;
    }
    if (clears && !onFail.isPersistent()) {
      onFail = OnFail.IGNORE;
    }
  }

  private void fail(Operation op, Outcome outcome)
      throws MalformedConfigurationException, UnsupportedFeatureException {
    OnFail wanted = OnFail.of(cib, resource, op);
    boolean absent = outcome.status() == Status.NOT_INSTALLED;
    if (wanted == OnFail.IGNORE && !absent) {
      succeed(op, op.targetRc());
      persistent.add(Reaction.IGNORE);
      return;
    }
    if (wanted == OnFail.IGNORE) {
      onFail = OnFail.MIGRATE;
    }
    lastFailure = op.key();
    onFail = wanted.compareTo(onFail) > 0 ? wanted : onFail;
    if (wanted == OnFail.STOP) {
      persistent.add(Reaction.STOP);
    }
    if (op.task().equals("stop")) {
      if (cib.fencing()) {
        throw failedStop();
      }
      persistent.add(Reaction.BAN);
    }
    active = !(op.isProbe() && outcome.rc() == NOT_INSTALLED);
    if (absent || outcome.status() == Status.ERROR_HARD) {
      persistent.add(Reaction.BAN);
    } else if (outcome.status() == Status.ERROR_FATAL) {
      persistent.add(Reaction.STOP);
    }
  }

  /** Returns the effective timeout. A blocking failure disables it for the resource. */
  Duration failureTimeout() {
    return failureTimeout;
  }

  /**
   * Returns whether the entry has expired and no newer failure keeps it. An expired entry also
   * clears an expired fail-count, even if a later entry blocks.
   */
  private boolean hasExpired(Operation op) throws MalformedConfigurationException {
    if (!failureTimeout.isPositive() || op.lastChange() == null) {
      return false;
    }
    boolean old = !cib.now().isBefore(op.lastChange().plus(failureTimeout));
    if (failCount != null) {
      if (OnFail.blocks(resource, op.entry())) {
        failureTimeout = Duration.ZERO;
      }
      boolean failCountExpired =
          failCount.lastFailureAt() != null
              && failureTimeout.isPositive()
              && cib.now().isAfter(failCount.lastFailureAt().plus(failureTimeout));
      failCountCleared |= old && failCountExpired;
      old &= failCountExpired;
    }
    boolean probed =
        op.isProbe() && (op.rc() == OK || op.rc() == NOT_RUNNING || op.rc() == DEGRADED);
    return old && !probed;
  }
}

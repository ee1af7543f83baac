package dev.handoff.controller.evaluation;

import dev.handoff.controller.decision.Decision;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.controller.serving.Serving;
import dev.handoff.events.DeletionPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of an evaluation. */
public sealed interface Outcome {

  /**
   * The evaluation completed.
   *
   * @param record the current record
   * @param decision the last decision
   * @param errors errors for the log; the next evaluation retries these operations
   * @param serving shows which groups are serving clients, based on the readings of the last round
   */
  record Evaluated(
      ClusterRecord record, @Nullable Decision decision, List<String> errors, Serving serving)
      implements Outcome {
    public Evaluated {
      errors = List.copyOf(errors);
    }
  }

  /** This evaluation removed the cluster, as an operator requested. */
  record Destroyed(String cluster, DeletionPolicy deletionPolicy) implements Outcome {

    /** Returns the message for the operator. */
    public String describe() {
      return "cluster "
          + cluster
          + " is destroyed: "
          + switch (deletionPolicy) {
            case DeletionPolicy.Keep _ -> "services keep running, addresses stay where they are";
            case DeletionPolicy.Release _ -> "groups are stopped and addresses are unassigned";
          };
    }
  }

  /** There is no such cluster. */
  record NoCluster() implements Outcome {}

  /**
   * The cluster has no record, although it has existed and was not destroyed. No alert can be sent,
   * because the notification topic was stored in the record. The outcome therefore counts as an
   * error, which triggers a cloud alarm.
   */
  record RecordMissing(String cluster) implements Outcome {
    /** Returns the message for the log. */
    public String describe() {
      return ("the nodes of cluster %s ask for the controller, but it has no record, so nothing"
              + " fails over; run 'handoff apply' with its spec")
          .formatted(cluster);
    }
  }

  /** This evaluation stopped because another one repeatedly committed first. */
  record Overtaken() implements Outcome {}

  /**
   * The new record does not fit into the store, so the decision was not carried out. The cluster is
   * on hold, with an alert, until its record fits again.
   */
  record TooLarge(String detail) implements Outcome {}

  /**
   * The evaluation stopped without further action, because the record could not be read or the
   * result of a commit is unknown.
   */
  record Unavailable(String detail) implements Outcome {}
}

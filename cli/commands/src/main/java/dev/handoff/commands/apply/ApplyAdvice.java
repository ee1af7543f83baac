package dev.handoff.commands.apply;

import dev.handoff.commands.change.CommandText;
import dev.handoff.commands.change.TrackedChange;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.text.SuggestedCommands;

/**
 * What {@code apply} says if it ends early. Only the running command knows the former spec, so
 * nothing restores that spec afterwards.
 *
 * @param spec the spec of the operator's file
 */
record ApplyAdvice(CommandText text, ClusterSpec spec) implements TrackedChange.Advice {

  @Override
  public String afterLostReply(OperatorCommand request) {
    return restoresFormerSpec(request)
        ? "The nodes have refused the spec, and the former one was being restored. To see which is live, run: "
            + forSameCluster("spec")
        : "If it did, the spec stays even if the nodes refuse it; in that case, apply the former spec. To make sure, run: "
            + text.repeat();
  }

  @Override
  public String afterAcceptance(OperatorCommand request) {
    return restoresFormerSpec(request)
        ? "the nodes have refused the spec, so the former one is stored again. To check the cluster, run: "
            + forSameCluster("status")
        : "the spec is stored, and stays even if the nodes refuse it; in that case, apply the former spec. To find out, run: "
            + forSameCluster("status");
  }

  private boolean restoresFormerSpec(OperatorCommand request) {
    return request instanceof OperatorCommand.Apply apply && !apply.spec().equals(spec);
  }

  /** Returns a command that names the cluster, because the directory may name another. */
  private String forSameCluster(String verb) {
    return SuggestedCommands.ofCluster(spec.cluster()).complete("handoff " + verb);
  }
}

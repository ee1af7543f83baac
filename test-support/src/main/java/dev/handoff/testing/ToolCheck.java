package dev.handoff.testing;

import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Enforces {@link Requires}. It is a condition because JUnit evaluates those before any set-up of
 * the test, which would otherwise fail first with a less helpful message.
 */
final class ToolCheck implements ExecutionCondition {

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    List<Tool> tools =
        AnnotationSupport.findAnnotation(context.getElement(), Requires.class)
            .map(requires -> List.of(requires.value()))
            .orElse(List.of());
    for (Tool tool : tools) {
      // Docker's engine cannot run on every build machine, and moto covers the same calls.
      if (tool == Tool.DOCKER && !tool.isPresent()) {
        return ConditionEvaluationResult.disabled("no Docker engine is running");
      }
      tool.require();
    }
    return ConditionEvaluationResult.enabled("all required tools are present");
  }
}

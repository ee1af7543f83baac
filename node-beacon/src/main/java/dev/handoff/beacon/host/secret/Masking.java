package dev.handoff.beacon.host.secret;

import dev.handoff.beacon.loop.message.InspectionResult;
import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.beacon.loop.message.TaskResult;
import dev.handoff.events.text.Secrets;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Masks the secrets in the results of one task, before the loop receives them. The loop truncates
 * these texts, and copies them into heartbeats, the log and the state directory.
 */
public final class Masking {

  private final Supplier<List<String>> knownSecrets;

  /**
   * Creates a mask for the recognised forms and the known secrets.
   *
   * @param knownSecrets may read files. It is called only for a result that has a text, so a check
   *     that passes costs nothing
   */
  public Masking(Supplier<List<String>> knownSecrets) {
    this.knownSecrets = knownSecrets;
  }

  /** Returns the text with its secrets masked. */
  public String mask(String text) {
    return text.isEmpty() ? text : Secrets.mask(text, knownSecrets.get());
  }

  /** Returns the result with the secrets in its text masked. */
  public TaskResult mask(TaskResult result) {
    return switch (result) {
      case TaskResult.Ok(String warning) -> new TaskResult.Ok(mask(warning));
      case TaskResult.Failed failed ->
          new TaskResult.Failed(mask(failed.detail()), failed.recovery());
      // The loop recognises this result by its text, which a weak password could be a part of.
      case TaskResult.Unknown _ when result.equals(TaskResult.RESTARTING) -> result;
      case TaskResult.Unknown(String detail) -> new TaskResult.Unknown(mask(detail));
    };
  }

  /** Returns the result with the secrets in its texts masked. */
  public InspectionResult mask(InspectionResult result) {
    return switch (result) {
      case InspectionResult.IsStopped stopped ->
          new InspectionResult.IsStopped(
              maskIfPresent(stopped.obstacle()),
              maskIfPresent(stopped.unchecked()),
              maskIfPresent(stopped.warning()));
      case InspectionResult.Unclear(String detail) -> new InspectionResult.Unclear(mask(detail));
      case InspectionResult.Runs _, InspectionResult.InTransition _ -> result;
    };
  }

  /**
   * Returns the measurement with the secrets in its error masked. A value is left to the probe,
   * which must check its length after masking it.
   */
  public Measurement mask(Measurement measurement) {
    return switch (measurement) {
      case Measurement.NotPrimary(String detail) -> new Measurement.NotPrimary(mask(detail));
      case Measurement.Unknown(String detail) -> new Measurement.Unknown(mask(detail));
      case Measurement.Value _, Measurement.Level _ -> measurement;
    };
  }

  /** Returns the text with its secrets masked, or null if there is no text. */
  public @Nullable String maskIfPresent(@Nullable String text) {
    return text == null ? null : mask(text);
  }
}

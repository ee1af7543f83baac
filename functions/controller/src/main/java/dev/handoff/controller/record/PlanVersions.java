package dev.handoff.controller.record;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of a plan is {@code <spec number>-<digest>}. The digest alone would not show which
 * spec a node has confirmed: if spec A is followed by B and then by A again, a beat that reports A
 * may come from a node that has read B since.
 */
public final class PlanVersions {

  private static final Pattern NUMBERED = Pattern.compile("(\\d{1,18})-");

  private PlanVersions() {}

  /** Returns the version of a plan with this digest, under the record's spec. */
  public static String of(ClusterRecord record, String digest) {
    return record.specNumber() + "-" + digest;
  }

  /** Returns the {@linkplain ClusterRecord#specNumber spec number} of a version; zero: none. */
  public static long specNumber(String version) {
    Matcher number = NUMBERED.matcher(version);
    return number.lookingAt() ? Long.parseLong(number.group(1)) : 0;
  }
}

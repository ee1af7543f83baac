package dev.handoff.tools.simulate;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Rewrites a random cluster so that placement can read it, and so that its other resources keep
 * their scores. Each clone becomes a stopped group of the same name, through which its bans still
 * reach the resource that it follows. A resource that follows a clone is banned from the nodes on
 * which Pacemaker runs no instance.
 */
final class WithoutClones {
  private static final Pattern CLONE = Pattern.compile("(?s)<clone (id='[\\w-]+'>)(.*?)</clone>");
  private static final Pattern NODE = Pattern.compile("<node id='\\d' uname='(\\w+)'");
  private static final Pattern FOLLOWER =
      Pattern.compile(
          "<rsc_colocation id='(\\w+)' rsc='([^']+)' with-rsc='(\\w+)-clone' score='(\\w+)'/>");

  private WithoutClones() {}

  /**
   * Returns the CIB without clones.
   *
   * @param theirs the nodes of each primitive of the original according to crm_simulate
   */
  static String of(String cib, Map<String, String> theirs) {
    String grouped = CLONE.matcher(cib).replaceAll(WithoutClones::toGroup);
    return FOLLOWER
        .matcher(grouped)
        .replaceAll(colocation -> toBans(colocation, cib, theirs))
        .replaceAll("<rsc_order [^>]*-clone'[^>]*/>", "")
        .replaceAll("(?s)<lrm_resource id='(gateway|proxy|cache|fence)'.*?</lrm_resource>", "");
  }

  private static String toGroup(MatchResult clone) {
    String content =
        clone
            .group(2)
            .replaceAll("</?group[^>]*>", "")
            .replace("'ordered' value='false'", "'ordered' value='true'");
    return "<group $1" + content + "</group>";
  }

  /** Leaves out an optional colocation, which the import reports as a loss. */
  private static String toBans(MatchResult colocation, String cib, Map<String, String> theirs) {
    if (!colocation.group(4).equals("INFINITY")) {
      return "";
    }
    List<String> instances = List.of(theirs.getOrDefault(colocation.group(3), "").split(",", -1));
    return NODE.matcher(cib)
        .results()
        .map(node -> node.group(1))
        .filter(node -> !instances.contains(node))
        .map(node ->
            "<rsc_location id='$1-" + node + "' rsc='$2' node='" + node + "' score='-INFINITY'/>")
        .collect(Collectors.joining());
  }
}

package dev.handoff.lab.screen;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.lab.Lab;
import java.util.ArrayList;
import java.util.List;

/**
 * The help texts of the interactive lab, written for users who are new to clusters. Lines should
 * fit in 80 columns.
 */
final class LabHelp {

  private LabHelp() {}

  /** Returns the welcome text. */
  static List<String> welcomeLines(Lab lab) {
    FaultCommandParser parser =
        new FaultCommandParser(lab.spec(), group -> java.util.Optional.empty());
    String group = lab.spec().groups().stream().map(GroupSpec::name).findFirst().orElse("GROUP");
    String service = parser.serviceNames().stream().findFirst().orElse("SERVICE");
    String node = parser.nodeNames().getFirst();
    String other = parser.nodeNames().getLast();
    List<String> lines = new ArrayList<>();
    lines.add("A cluster of " + parser.nodeNames().size() + " machines, each a real process here.");
    lines.add("One of them serves; if it fails, the address moves to another one.");
    for (Address address : lab.spec().addresses().toList()) {
      String url = lab.urls().get(address.name());
      if (url != null) {
        lines.add("  " + address.name() + ": try  curl " + url + "  in another terminal");
      }
    }
    lines.add("");
    lines.add("Break something, and watch what happens:");
    lines.add("  %-26s %s".formatted("kill " + service, "the service crashes"));
    lines.add("  %-26s %s".formatted("kill " + node, "a whole machine dies"));
    lines.add("  %-26s %s".formatted("start " + node, "and boots again"));
    lines.add("  %-26s %s".formatted("freeze " + node, "a machine hangs ('thaw' ends that)"));
    lines.add("  %-26s %s".formatted("move " + group + " " + other, "move the group manually"));
    lines.add("  %-26s %s".formatted("cleanup " + group, "reset its fail-counts"));
    lines.add("  help, status, history, mail, quit");
    lines.add("");
    return lines;
  }

  /**
   * Returns the help text, which lists all commands and the names of the cluster's services and
   * nodes.
   */
  static List<String> helpLines(FaultCommandParser parser) {
    return List.of(
        "Inject and undo faults (services: %s; nodes: %s)"
            .formatted(
                String.join(", ", parser.serviceNames()), String.join(", ", parser.nodeNames())),
        "  kill SERVICE [NODE]     its process dies (SIGKILL)",
        "  stop NODE, kill NODE    beacon and services of that machine die at once",
        "  shutdown NODE           it stops its services and powers off",
        "  start NODE              boots it again",
        "  hang SERVICE [NODE]     its process stops answering; 'resume' undoes it",
        "  fail SERVICE [NODE]     it answers 503, until 'heal'",
        "  elect GROUP [NODE...]   the check that it follows passes only there",
        "  freeze NODE             pauses that machine until 'thaw'",
        "  cut NODE [store|peers|gateway|clients]",
        "                          it loses that connection; default: the store",
        "  delay NODE 300ms        its peer link is that much slower in each direction",
        "  jam NODE                its peer link carries only noise",
        "  join NODE               undoes every cut, delay and jam of that machine",
        "  cloud slow|silent|refusing|normal",
        "                          how the cloud treats the calls that move an address",
        "  replace NODE [broken]   its pool launches a new machine, then terminates it",
        "  interrupt NODE          a member of a pool gets a spot notice",
        "Operate (as the command line 'handoff' does)",
        "  move GROUP [NODE] [--lifetime 30m]   move to another node",
        "  ban GROUP [NODE]                     forbid a node",
        "  clear GROUP                          remove moves and bans",
        "  cleanup GROUP [NODE]                 reset fail-counts",
        "  standby NODE, online NODE            drain a node, bring it back",
        "  maintenance on|off                   watch, and change nothing",
        "  apply FILE, destroy --yes            change or delete the cluster",
        "  explain web, history                 why it is there; what happened",
        "Inspect",
        "  mail                                 the whole text of the newest alert",
        "  status, history, help, quit",
        "Terms",
        "  group       what runs together on one machine: an address and its services",
        "  fail-count  how often a service failed on a machine; at the threshold",
        "              the group leaves that machine until 'cleanup'",
        "  unreachable a machine that has sent no heartbeat for too long");
  }
}

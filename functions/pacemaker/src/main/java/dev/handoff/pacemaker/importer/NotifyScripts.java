package dev.handoff.pacemaker.importer;

import dev.handoff.events.yaml.Formats;
import dev.handoff.pacemaker.keepalived.Directive;
import dev.handoff.pacemaker.keepalived.ShellCommand;
import dev.handoff.pacemaker.keepalived.ShellTrace;
import dev.handoff.pacemaker.keepalived.Source;
import dev.handoff.pacemaker.model.Malformed;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Converts the notify scripts of one group into addresses and services, and reports the rest. */
final class NotifyScripts {
  private static final List<String> STATES = List.of("MASTER", "BACKUP", "FAULT", "STOP");
  private static final String WITHOUT_EFFECT =
      "echo|printf|logger|date|sleep|set|true|false|:|test|\\[+|cd|hostname|basename|dirname|grep|cut|awk|tr|jq|head|tail|cat|tee|pwd|readlink|realpath|ec2-?metadata|arping";
  private static final String CLOUD_HOUSEKEEPING =
      "describe-.*|disassociate-address|unassign-private-ip.*|delete-route|get|list|list-vnics";

  private final VrrpAddresses addresses;
  private final Remarks remarks;
  private final Source.Finder finder;
  private final Set<ShellCommand> onMaster = new LinkedHashSet<>();
  private final Set<ShellCommand> onLeaving = new LinkedHashSet<>();

  NotifyScripts(VrrpAddresses addresses, Remarks remarks, Source.Finder finder) {
    this.addresses = addresses;
    this.remarks = remarks;
    this.finder = finder;
  }

  /** Reads the notify lines of an instance or a sync group. */
  void read(Directive block) throws Malformed {
    for (String state : STATES) {
      Set<ShellCommand> commands = state.equals("MASTER") ? onMaster : onLeaving;
      for (Directive line : block.take("notify_" + state.toLowerCase(Locale.ROOT))) {
        commands.addAll(ShellTrace.of(line, line.word(1), finder));
      }
      for (Directive line : block.take("notify")) {
        String type = block.word(0).equals("vrrp_instance") ? "INSTANCE" : "GROUP";
        // Newer versions of keepalived add the priority, so the number of arguments is not known.
        commands.addAll(
            ShellTrace.of(
                line,
                String.join(" ", line.word(1), type, block.word(1), state, "$PRIORITY"),
                finder));
      }
    }
  }

  /** Adds the addresses, and returns the units that a master starts and any other node stops. */
  Set<String> convert() {
    Set<String> units = new LinkedHashSet<>();
    onMaster.forEach(command -> units.addAll(units(command, "start|restart")));
    units.retainAll(
        onLeaving.stream().flatMap(command -> units(command, "stop").stream()).toList());
    onMaster.removeIf(c -> isIpAddress(c) && addresses.addLocal(c.value("add")));
    for (ShellCommand command : onMaster) {
      remarks.in(command.file());
      if (!(command.program().matches("aws|oci") && addresses.addCall(command))
          && !controls(command, "start|restart", units)) {
        report(command);
      } else if (command.conditional()) {
        remarks.changed(
            command.line(),
            command.summary(),
            "the script does this under a condition; Handoff does it at every failover");
      }
    }
    for (ShellCommand command : onLeaving) {
      if (!onMaster.contains(command) && !controls(command, "stop", units)) {
        report(command);
      }
    }
    return units;
  }

  private static boolean controls(ShellCommand command, String verbs, Set<String> services) {
    List<String> units = units(command, verbs);
    return !units.isEmpty() && services.containsAll(units);
  }

  private static boolean isIpAddress(ShellCommand command) {
    return command.program().equals("ip")
        && command.words().stream().anyMatch(word -> word.matches("a|addr|address"));
  }

  private static List<String> units(ShellCommand command, String verbs) {
    List<String> words =
        command.words().stream().skip(1).filter(word -> !word.startsWith("-")).toList();
    if (words.stream().noneMatch(word -> word.matches(verbs))) {
      return List.of();
    }
    List<String> units =
        command.words().getFirst().contains("/init.d/")
            ? List.of(command.program())
            : command.program().matches("systemctl|service")
                ? words.stream()
                    .filter(word -> !word.matches(verbs))
                    .map(word -> word.replaceFirst("\\.service$", ""))
                    .toList()
                : List.of();
    return units.stream().allMatch(Formats.UNIT::matches) ? units : List.of();
  }

  private void report(ShellCommand command) {
    remarks.in(command.file());
    String text = String.join(" ", command.words());
    boolean housekeeping =
        command.program().matches("aws|oci")
            ? command.words().stream().anyMatch(word -> word.matches(CLOUD_HOUSEKEEPING))
            : (command.program().matches("curl|wget") && text.contains("//169.254.169.254/"))
                || (isIpAddress(command) && command.words().stream().anyMatch(addresses::has));
    if (command.unreadable()) {
      remarks.leftOut(
          command.line(), command.program(), "it cannot be parsed: " + command.words().getLast());
    } else if (housekeeping
        || (command.program().matches(WITHOUT_EFFECT) && !command.writesFile())) {
      remarks.lineNotNeeded(
          command.line(), command.summary().replaceFirst("^(echo|printf|logger) .*", "$1"));
    } else if (!remarks.unsupportedCloud(command.line(), command.summary(), command.program())) {
      remarks.leftOut(
          command.line(),
          command.summary(),
          text.matches("(?s)(?!/(usr/)?s?bin/|/etc/init.d/)\\S*/.*")
              ? "not found, or not a shell script: put it beside keepalived.conf, or name it after"
                  + " that file"
              : "a failover does not run this command; if it is needed, add a service of type"
                  + " command");
    }
  }
}

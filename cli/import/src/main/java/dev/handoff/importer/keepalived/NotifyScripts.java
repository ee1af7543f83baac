package dev.handoff.importer.keepalived;

import dev.handoff.config.Formats;
import dev.handoff.importer.draft.ImportedProtection;
import dev.handoff.importer.draft.Remarks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Converts the keepalived notify scripts of one group into addresses and services, and reports the
 * commands that cannot be converted.
 */
final class NotifyScripts {
  private static final List<String> STATES = List.of("MASTER", "BACKUP", "FAULT", "STOP");

  private static final String REVIEW_REASON =
      "its conditions were not evaluated: check that the owner needs every address and unit that it names, and no other";

  private final VrrpAddresses addresses;
  private final Remarks remarks;
  private final Source.Finder finder;

  /**
   * The commands that run when a node enters the MASTER state, each mapped to the configurations of
   * the nodes that run the command.
   */
  private final Map<ShellCommand, Set<Directive>> masterCommands = new LinkedHashMap<>();

  private final Set<ShellCommand> backupCommands = new LinkedHashSet<>();
  private final Set<ShellCommand> nonMasterCommands = new LinkedHashSet<>();

  /**
   * The systemd units that the notify scripts control, divided into units that run only on the
   * owner and units that run on every node.
   */
  record Units(Set<String> onOwner, Set<String> everywhere) {}

  NotifyScripts(VrrpAddresses addresses, Remarks remarks, Source.Finder finder) {
    this.addresses = addresses;
    this.remarks = remarks;
    this.finder = finder;
  }

  /** Collects the commands of the notify scripts of a VRRP instance or sync group. */
  void collectCommands(Directive nodeConfig, Directive block) {
    for (String state : STATES) {
      List<ShellCommand> commands = new ArrayList<>();
      for (Directive line : block.takeChildren("notify_" + state.toLowerCase(Locale.ROOT))) {
        commands.addAll(scanNotifyCommand(line, line.word(1)));
      }
      for (Directive line : block.takeChildren("notify")) {
        String type = block.word(0).equals("vrrp_instance") ? "INSTANCE" : "GROUP";
        commands.addAll(
            scanNotifyCommand(line, String.join(" ", line.word(1), type, block.word(1), state)));
      }
      if (state.equals("MASTER")) {
        commands.forEach(
            c -> masterCommands.computeIfAbsent(c, _ -> new HashSet<>()).add(nodeConfig));
      } else {
        nonMasterCommands.addAll(commands);
      }
      if (state.equals("BACKUP")) {
        backupCommands.addAll(commands);
      }
    }
  }

  private List<ShellCommand> scanNotifyCommand(Directive line, String commandLine) {
    ShellScan scan = new ShellScan(line, commandLine, finder);
    for (String script : scan.scripts()) {
      remarks.setFile(script).reportForReview(0, ShellCommand.baseName(script), REVIEW_REASON);
    }
    return scan.commands();
  }

  /**
   * Adds the addresses that the scripts move to the group, and reports the commands that cannot be
   * converted.
   *
   * @return the units that the scripts start in the MASTER state and that become services
   */
  Units convert() {
    Units units = classifyUnitsByWhereTheyRun();
    List<ShellCommand> unconverted = new ArrayList<>();
    masterCommands.forEach((command, nodeConfigs) -> {
      if (isIpAddrCommand(command)) {
        addresses.tryAddFromIpCommand(command, nodeConfigs);
      }
    });
    masterCommands.forEach((command, nodeConfigs) -> {
      remarks.setFile(command.file());
      if (isIpAddrCommand(command) && addresses.hasPrivateIp(command.optionValue("add"))) {
        return;
      }
      if (!(command.program().matches("aws|oci")
              && addresses.tryAddFromCloudCommand(command, nodeConfigs))
          && !isStartHandledByServices(command, units)
          && !(nonMasterCommands.contains(command) && tryConvertNonMasterCommand(command, units))) {
        unconverted.add(command);
      }
    });
    for (ShellCommand command : nonMasterCommands) {
      if (!masterCommands.containsKey(command) && !tryConvertNonMasterCommand(command, units)) {
        unconverted.add(command);
      }
    }
    unconverted.forEach(this::reportUnconvertedCommand);
    return units;
  }

  /**
   * Records the storage and the databases that the scripts start on a new master. Also counts the
   * commands that are not converted, because their user will replace them with services.
   */
  void checkForData(ImportedProtection protection) {
    Set<String> everywhere = classifyUnitsByWhereTheyRun().everywhere();
    for (ShellCommand command : masterCommands.keySet()) {
      protection.checkForStorage("what '" + command.program() + "' controls", command.program());
      for (String unit : unitsControlledBy(command, "start|restart")) {
        protection.checkForStorage(unit, unit);
        if (!everywhere.contains(unit)) {
          protection.checkForDatabase(unit, unit);
        }
      }
    }
  }

  private Units classifyUnitsByWhereTheyRun() {
    Set<String> onOwner =
        new LinkedHashSet<>(unitsControlledBy(masterCommands.keySet().stream(), "start|restart"));
    Set<String> everywhere = new LinkedHashSet<>(onOwner);
    // Ignore BACKUP commands that are also listed for MASTER. If one script handles all states, the
    // scan lists its 'systemctl start' for every state. Treating that command as a start on the
    // backup would run an exclusive service on all nodes.
    Stream<ShellCommand> onlyOnBackup =
        backupCommands.stream().filter(c -> !masterCommands.containsKey(c));
    everywhere.retainAll(unitsControlledBy(onlyOnBackup, "start|restart"));
    onOwner.removeAll(everywhere);
    onOwner.retainAll(unitsControlledBy(nonMasterCommands.stream(), "stop"));
    return new Units(onOwner, everywhere);
  }

  /**
   * Returns whether the imported services replace this start or restart command. A restart of a
   * unit that runs on every node is not replaced, because a failover does not restart such a unit.
   */
  private static boolean isStartHandledByServices(ShellCommand command, Units units) {
    Set<String> all = new HashSet<>(units.onOwner());
    all.addAll(units.everywhere());
    return controlsOnlyGivenUnits(command, "start", all)
        || controlsOnlyGivenUnits(command, "restart", units.onOwner());
  }

  /**
   * Returns whether the imported services replace a command that keepalived runs in the BACKUP,
   * FAULT or STOP state. Adds a remark if the services behave differently from the command.
   */
  private boolean tryConvertNonMasterCommand(ShellCommand command, Units units) {
    remarks.setFile(command.file());
    if (!backupCommands.contains(command)
        && controlsOnlyGivenUnits(command, "stop", units.everywhere())) {
      remarks.reportChanged(
          command.line(),
          command.summary(),
          "a backup starts it too, so it runs on every node at all times (runs: everywhere)");
      return true;
    }
    if (!controlsOnlyGivenUnits(command, "stop", units.onOwner())) {
      return controlsOnlyGivenUnits(command, "start", units.everywhere());
    }
    if (!unitsControlledBy(backupCommands.stream(), "stop")
        .containsAll(unitsControlledBy(command, "stop"))) {
      remarks.reportChanged(
          command.line(),
          command.summary(),
          "keepalived leaves it running on a backup; here it runs only on the owner");
    }
    return true;
  }

  private static boolean controlsOnlyGivenUnits(
      ShellCommand command, String verbRegex, Set<String> allowedUnits) {
    List<String> units = unitsControlledBy(command, verbRegex);
    return !units.isEmpty() && allowedUnits.containsAll(units);
  }

  private static boolean isIpAddrCommand(ShellCommand command) {
    return command.program().equals("ip")
        && command.words().stream().anyMatch(word -> word.matches("a|addr|address"));
  }

  private static List<String> unitsControlledBy(Stream<ShellCommand> commands, String verbRegex) {
    return commands.flatMap(command -> unitsControlledBy(command, verbRegex).stream()).toList();
  }

  private static List<String> unitsControlledBy(ShellCommand command, String verbRegex) {
    List<String> words =
        command.words().stream().skip(1).filter(word -> !word.startsWith("-")).toList();
    if (words.stream().noneMatch(word -> word.matches(verbRegex))) {
      return List.of();
    }
    List<String> units =
        command.words().getFirst().contains("/init.d/")
            ? List.of(command.program())
            : command.program().matches("systemctl|service")
                ? words.stream()
                    .filter(word -> !word.matches(verbRegex))
                    .map(word -> word.replaceFirst("\\.service$", ""))
                    .toList()
                : List.of();
    return units.stream().allMatch(Formats.UNIT::matches) ? units : List.of();
  }

  private void reportUnconvertedCommand(ShellCommand command) {
    remarks.setFile(command.file());
    String text = String.join(" ", command.words());
    boolean covered =
        command.program().matches("aws|oci")
            ? addresses.isReleasedBy(command)
            : isIpAddrCommand(command)
                && command.words().stream().anyMatch(addresses::hasPrivateIp);
    if (command.isUnreadable()) {
      remarks.reportLeftOut(
          command.line(), command.program(), "a quote or a bracket is not closed");
    } else if ((covered || Housekeeping.isHarmless(command)) && !command.writesFile()) {
      remarks.reportUnneededLine(
          command.line(), command.summary().replaceFirst("^(echo|printf|logger) .*", "$1"));
    } else if (text.matches("(?s)(\\S*python[0-9.]* (-\\w )*)?\\S+\\.py( .*)?")) {
      remarks.reportLeftOut(
          command.line(),
          text.replaceFirst("(?s).*?([^/ ]+\\.py)( .*)?", "$1"),
          "Python is not read: add the addresses and services that this script moves");
    } else if (!remarks.reportIfUnsupportedCloud(
        command.line(), command.summary(), command.program())) {
      remarks.reportLeftOut(
          command.line(),
          command.summary(),
          command.isCustomProgram()
              ? "not found, or not a shell script: put it beside keepalived.conf, or name it after"
                  + " that file"
              : "a failover does not run this command; if it is needed, add a service of type"
                  + " command");
    }
  }
}

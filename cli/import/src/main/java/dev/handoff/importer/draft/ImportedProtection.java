package dev.handoff.importer.draft;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Chooses what an imported spec says about an owner that is cut off. It accepts that a service may
 * run twice only if nothing in the configuration suggests that this does harm. Otherwise it writes
 * no choice, so that {@code validate} and {@code apply} refuse the spec until its user has made
 * one.
 */
public final class ImportedProtection {

  /**
   * Matches the resource agents, units and programs that mount, assemble, reserve or export a disk.
   * The agents are those of resource-agents 4.16, and those that DRBD and Ceph install.
   */
  private static final Pattern STORAGE =
      Pattern.compile(
          "Filesystem|LVM(-activate)?|ZFS|Raid1|mdraid|ManageRAID|ServeRAID|ICP|Evmsd|EvmsSCC|crypt"
              + "|vdo-vol|rbd|oraasm|iscsi(Target|LogicalUnit)?|AoEtarget|nvmet-.+|nfsserver|exportfs"
              + "|LinuxSCSI|scsi2reservation|sfex|sg_persist|mpathpersist|drbd.*"
              + "|.+\\.(auto)?mount|(nfs-(kernel-)?server|systemd-cryptsetup@.+|zfs-.+)(\\.service)?"
              + "|u?mount(\\..+)?|vgchange|lvchange|zpool|mdadm|cryptsetup|iscsiadm",
          Pattern.CASE_INSENSITIVE);

  private static final int MAX_NAMED_RISKS = 3;

  private static final String FENCING_YAML =
      """

      # The controller powers off a node that is cut off, before another node starts its services.
      fence: stop
      """;

  private static final String UNPROTECTED_YAML =
      """

      # A node that is cut off keeps running its services. If they write shared data, write 'fence: stop' instead.
      self-fencing: {do: ignore}
      """;

  private final Remarks remarks;
  private final Set<String> risks = new LinkedHashSet<>();
  private boolean fences;

  public ImportedProtection(Remarks remarks) {
    this.remarks = remarks;
  }

  /** Returns whether a resource agent, a unit or a program is known to handle storage. */
  public static boolean isStorage(String program) {
    return STORAGE.matcher(program).matches();
  }

  /** Records that the imported cluster has a fence device in use. */
  public void enableFencing() {
    fences = true;
  }

  /** Records a reason why a second copy of a service may do harm, as a clause of a sentence. */
  public void addRisk(String reason) {
    risks.add(reason);
  }

  /**
   * Records a risk if a resource agent, a unit or a program is known to handle storage.
   *
   * @param item the name by which messages refer to it
   */
  public void checkForStorage(String item, String program) {
    if (isStorage(program)) {
      addRisk(Quoting.truncate(item) + " is storage");
    }
  }

  /**
   * Records a risk if a resource agent or a unit that runs only on the owner is a known database.
   *
   * @param item the name by which messages refer to it
   */
  public void checkForDatabase(String item, String program) {
    if (KnownDatabase.isDatabase(program)) {
      addRisk(Quoting.truncate(item) + " is a database");
    }
  }

  /** Returns whether the spec lets a service run twice. */
  public boolean acceptsTwoCopies() {
    return !fences && risks.isEmpty();
  }

  /**
   * Returns the top-level YAML lines of the choice. If the choice is left to the user, returns an
   * empty string and adds a remark that explains it.
   */
  public String choose() {
    if (fences) {
      return FENCING_YAML;
    }
    if (acceptsTwoCopies()) {
      return UNPROTECTED_YAML;
    }
    remarks
        .setSubject("")
        .reportForReview(
            0,
            "choose a protection, because " + describeRisks(),
            "without one, another node starts a group even if its owner is cut off or cannot stop"
                + " it, which can destroy shared data. Write 'fence: stop', or see 'handoff manual"
                + " split-brain' for self-fencing");
    return "";
  }

  private String describeRisks() {
    int unnamed = risks.size() - MAX_NAMED_RISKS;
    return risks.stream().limit(MAX_NAMED_RISKS).collect(Collectors.joining(", and "))
        + (unnamed > 0 ? " (and " + unnamed + " more)" : "");
  }
}

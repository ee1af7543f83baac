package dev.handoff.importer.keepalived;

import dev.handoff.importer.model.MalformedConfigurationException;
import java.time.Duration;
import java.util.List;

/**
 * The settings with which one node takes part in the election of a VRRP instance, after the
 * corrections that keepalived 2.2 makes at its start.
 *
 * @param priority from 1 to 255
 * @param master whether the instance starts in the state MASTER
 * @param preempts whether this node takes the address from an owner with a lower priority. The
 *     owner's own setting has no effect on that.
 * @param preemptDelay how long this node waits before it preempts, or zero
 */
record VrrpRole(
    Directive instance, int priority, boolean master, boolean preempts, Duration preemptDelay) {

  private static final int DEFAULT_PRIORITY = 100;

  /** The priority of VRRP's "address owner", which always preempts and ignores all weights. */
  private static final int OWNER_PRIORITY = 255;

  /**
   * Reads the role from a {@code vrrp_instance} block of a node's configuration.
   *
   * @throws MalformedConfigurationException if the priority is not a number
   */
  static VrrpRole read(Directive nodeConfig, Directive instance)
      throws MalformedConfigurationException {
    boolean declaresMaster =
        instance.takeChildren("state").stream().anyMatch(line -> line.word(1).equals("MASTER"));
    // See internals/findings/keepalived-master-without-priority.sh for the default.
    int declared =
        (int) instance.takeNumber("priority", declaresMaster ? OWNER_PRIORITY : DEFAULT_PRIORITY);
    int priority = declared >= 1 && declared <= OWNER_PRIORITY ? declared : DEFAULT_PRIORITY;
    // In strict mode, keepalived starts only the address owner as MASTER, and allows no delay.
    boolean strict = isStrict(nodeConfig, instance);
    boolean master = (declaresMaster && !strict) || priority == OWNER_PRIORITY;
    boolean preempts =
        !instance.takeLastKeyword("nopreempt", "preempt").equals("nopreempt") || master;
    // Accept up to four digits and a fraction, because keepalived allows a preempt_delay of at most
    // 1000 s, with fractions of a second.
    String delay = instance.takeValue("preempt_delay", "0");
    boolean waits = preempts && !master && !strict && delay.matches("[0-9]{1,4}(\\.[0-9]+)?");
    return new VrrpRole(
        instance,
        priority,
        master,
        preempts,
        Duration.ofSeconds(waits ? Math.round(Double.parseDouble(delay)) : 0));
  }

  /** Returns whether keepalived runs the instance in strict mode. */
  static boolean isStrict(Directive nodeConfig, Directive instance) {
    List<Directive> ownSetting = instance.takeChildren("strict_mode");
    return ownSetting.isEmpty()
        ? nodeConfig.takeChildren("global_defs").stream()
            .anyMatch(block -> !block.takeChildren("vrrp_strict").isEmpty())
        : !ownSetting.getLast().word(1).matches("off|false|no");
  }

  /** Returns whether keepalived ignores the weighted scripts of this instance. */
  boolean hasFixedPriority() {
    return priority == OWNER_PRIORITY;
  }
}

package dev.handoff.simulation.chaos;

import java.util.Locale;

/**
 * What happens to every cluster sooner or later. The owner is the node to which the first address
 * points at that moment. The other node is the next one that is on, if there is any.
 */
public enum EverydayEvent {
  OWNER_LOSES_POWER,
  OTHER_LOSES_POWER,
  /** It shuts down cleanly, and is back 20 s later. */
  OWNER_REBOOTS,
  OTHER_REBOOTS,
  /** It loses power, and is back 20 s later. */
  OWNER_RESETS,
  OTHER_RESETS,
  /** Its service dies. */
  OWNER_CRASHES,
  OTHER_CRASHES,
  /** Its service gives no answer until it is restarted. */
  OWNER_HANGS,
  OTHER_HANGS,
  OWNER_RESTARTS_BEACON,
  OTHER_RESTARTS_BEACON,
  OWNER_LOSES_STORE,
  OTHER_LOSES_STORE,
  /** An operator puts the owner on standby. */
  STANDBY,
  /** An operator takes the node off standby that was put there last, or else the other node. */
  ONLINE,
  /** An operator moves the first group to the other node. */
  MOVE,
  CLEANUP,
  /** A spec gives the service another name. */
  RENAME,
  /** A spec replaces the service by another program, which works. */
  REPLACEMENT;

  /** Returns the name in the name of a story, such as {@code owner-loses-power}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean isOnOtherNode() {
    return name().startsWith("OTHER_");
  }

  boolean cutsPower() {
    return this == OWNER_LOSES_POWER
        || this == OTHER_LOSES_POWER
        || this == OWNER_RESETS
        || this == OTHER_RESETS;
  }

  /** Returns whether a node's beats end without notice, so that it may have to be fenced. */
  boolean silencesANode() {
    return cutsPower() || this == OWNER_LOSES_STORE || this == OTHER_LOSES_STORE;
  }

  /** Returns whether the event leaves something behind that a person can repair or undo. */
  boolean hasRepair() {
    return switch (this) {
      case OWNER_LOSES_POWER,
          OTHER_LOSES_POWER,
          OWNER_CRASHES,
          OTHER_CRASHES,
          OWNER_HANGS,
          OTHER_HANGS,
          OWNER_LOSES_STORE,
          OTHER_LOSES_STORE,
          STANDBY,
          MOVE,
          RENAME,
          REPLACEMENT ->
          true;
      case OWNER_REBOOTS,
          OTHER_REBOOTS,
          OWNER_RESETS,
          OTHER_RESETS,
          OWNER_RESTARTS_BEACON,
          OTHER_RESTARTS_BEACON,
          ONLINE,
          CLEANUP ->
          false;
    };
  }
}

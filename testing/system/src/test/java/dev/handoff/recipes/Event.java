package dev.handoff.recipes;

import java.util.List;
import java.util.Locale;

/** What happens to the node that has the address. */
enum Event {
  /** Its server's processes are killed. */
  CRASH("crash"),

  /** Its server's processes are frozen. */
  HANG("hang"),

  POWER_LOSS("power loss"),

  /** {@code systemctl reboot}. The node stays down until the clients are served again. */
  REBOOT("reboot"),

  MOVE("`move`"),

  STANDBY("`standby`"),

  /** A download holds up the stop of an exclusive server, so this shows the gap without one. */
  MOVE_WITHOUT_DOWNLOAD("`move`, no download"),

  MOVE_WHILE_EC2_IS_DOWN("`move`, EC2 is down"),
  /** The database is asked to change its primary. */
  SWITCHOVER("switchover"),
  /** The database's processes are killed, and stay down. */
  KILLED_PRIMARY("killed primary"),
  /** All members of etcd are stopped, for longer than the primary's lease lasts. */
  LOST_ETCD("lost etcd"),
  /** The node loses the other members of its database, but neither its clients nor the store. */
  PARTITION("partition");

  /** The events that a recipe meets unless it names others. */
  static final List<Event> USUAL = List.of(CRASH, HANG, POWER_LOSS, REBOOT, MOVE, STANDBY);

  final String title;

  Event(String title) {
    this.title = title;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns whether the clients can be served afterwards only by the other node. */
  boolean needsAMove() {
    return this != CRASH && this != HANG && this != MOVE_WHILE_EC2_IS_DOWN && this != LOST_ETCD;
  }
}

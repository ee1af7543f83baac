package dev.handoff.simulation.fault;

/** The catalogue: everything that goes wrong in the simulation. */
public enum FaultKind {
  // Machines.
  NODE_CRASH("loses power, and boots again later"),
  NODE_REBOOT("reboots at once"),
  NODE_LEAVE("shuts down cleanly, and boots again later"),
  NODE_FREEZE("is paused while its clock runs"),
  NODE_PAUSE("is paused, and so is its clock"),
  BEACON_CRASH("loses its beacon while services keep running; a new beacon starts later"),
  BEACON_RESTARTS("has a beacon that crashes and restarts again and again"),
  BEACON_STALLS("has a beacon that is paused briefly again and again"),
  NODE_STALLS("is paused briefly again and again"),
  ZONE_LOSS("and its whole zone lose power, and boot again later"),
  NODE_CLOCK_JUMP("has its wall clock set wrong"),
  NODE_CLOCK_DRIFT("has a monotonic clock that runs too fast or too slow"),
  GARBLED_BEAT("writes a malformed beat, or one with another node's name"),

  EXTREME_BEAT("writes a well-formed beat with extreme numbers or false names"),
  FALSE_REPORT("writes a beat that reports its healthy peers as lost"),
  PLAN_REFUSED("refuses every new plan"),
  // The network of a node.
  CUT("cannot reach the store"),
  REPLIES_LOST("reaches the store, but gets no replies"),
  REPLIES_LATE("reaches the store at once, but gets every reply late"),
  PEERS_UNREADABLE("cannot read its peers' beats"),
  SLOW_NETWORK("has a network that takes seconds and reorders messages"),
  SLOW_CALLS("has single calls to the store that take up to a beat timeout"),
  GATEWAY_LOST("cannot reach the target of its probe"),
  PROBE_BLIND("has a probe that cannot run"),
  PEERS_LATE("sees its peers' beats late, by a cursor that lags behind"),

  PARTITION("reaches neither the store nor its peers"),
  STORE_OUTAGE("and all other nodes cannot reach the store"),

  DROPS_CLIENTS("has a firewall rule that drops clients, and the checks of other nodes"),
  PORT_BLOCKED("and all other nodes cannot reach each other's services, but clients can"),

  // The peer link.
  LINK_CUT("has no link to its peers"),
  LINK_ONE_WAY("hears its peers, but they do not hear it"),
  LINK_LOSES("has a link that loses half of the datagrams"),
  LINK_DELAYS("has a link that delays and reorders datagrams"),
  LINK_REPLAYS("has a link that repeats old datagrams"),
  LINK_FORGED("has a link with forged datagrams"),

  // Services.
  SERVICE_CRASH("has a service that dies"),
  SERVICE_HANGS("has a service that gives no answer until it is restarted"),
  SERVICE_FAILS("has a service that answers wrongly until it is restarted"),
  SERVICE_AILS("has a service that answers wrongly, and later recovers by itself"),
  SERVICE_FLAPS("has a service that dies soon after each start"),
  START_FAILS("has a service that does not start"),
  START_HANGS("has a service whose start never ends"),
  START_SLOW("has a service whose start takes up to five times its timeout"),
  STOP_SLOW("has a service whose stop takes up to five times its timeout"),
  STOP_HANGS("has a service that only stops when it is killed"),
  STOP_FAILS("has a service that cannot even be killed"),
  CHECK_UNKNOWN("has a monitor that cannot make its check"),
  FOREIGN_START("has a stopped service that is started externally"),
  FOREIGN_RESTART("has a unit that is restarted externally"),
  DISK_FAILS("has a disk that loses the beacon's files and accepts no new ones"),
  NO_PROCESSES("beats, but can start no process, and has a service that dies"),
  SHARED_DEPENDENCY("and all other nodes lose a database that a service needs"),
  FAILING_MONITORS("and all other nodes have monitors that fail, although their services work"),

  // The store, as the functions see it.
  STORE_DOWN("the store is down for functions"),
  STORE_LOSES_REPLIES("the store loses replies: a write may or may not have happened"),
  STORE_THROTTLES("the store leaves some beats unread"),
  STORE_SLOW("the store takes up to a second"),
  INDEX_LAGS("the index of clusters lags behind"),
  CURSORS_EXPIRE("cursors expire before some beats are read"),

  // The cloud's addresses.
  CLOUD_THROTTLES("the cloud throttles calls"),
  CLOUD_SLOW("the cloud takes up to nine seconds"),
  CLOUD_LOSES_REPLIES("the cloud applies a call, but its reply is lost"),
  CLOUD_LATE("the cloud applies a call after it has timed out"),
  CLOUD_PARTIAL("the cloud switches one of several tables"),
  CLOUD_STALE("the cloud shows addresses where they were a while ago"),
  CLOUD_REFUSES("the cloud refuses to move addresses"),
  CLOUD_REFUSES_ONE("the cloud refuses to move one of the addresses"),
  CLOUD_DOWN("the cloud does not answer"),
  CLOUD_UNASSIGNS("the cloud accepts a move, but leaves the public IP unassigned"),
  ETAGS_CHANGE("a concurrent change invalidates an ETag"),
  ADDRESS_STRAYS("an address is moved externally"),

  // Functions.
  FUNCTION_KILLED("functions die at an await"),
  FUNCTION_FROZEN("functions are paused at an await, and resume later"),
  FUNCTION_DOUBLED("every trigger runs twice"),
  FUNCTION_LATE("triggers come late and out of order"),
  FUNCTION_CLOCK("functions have wrong wall clocks"),
  TRIGGERS_LOST("urgent beats trigger nothing: only the schedule remains"),
  SCHEDULE_LOST("the schedule does not fire"),

  // Other dependencies of the controller.
  NOTIFIER_FAILS("alerts cannot be sent"),
  JOURNAL_DOWN("the journal does not answer"),
  FENCE_FAILS("the cloud fails to power machines off"),
  LISTING_FAILS("the cloud lists the instances of a pool late or not at all"),

  // Operators.
  OPERATOR("an operator gives a command"),
  FORGOTTEN("an operator sets maintenance, standby or a ban without an end, and forgets it"),
  WRONG_SPEC("an operator applies a spec that is wrong"),
  SPEC_CHANGE("an operator changes the spec, and later changes it back"),
  RENAME(
      "an operator renames a service, and does not wait for its start; later the old spec returns"),
  RESTORE("the record is restored from a backup"),
  RECREATE("an operator destroys and recreates the cluster"),

  // Pools.
  REPLACED("a pool launches an instance, and terminates an old one once the new one is ready"),
  BAD_IMAGE("a pool launches an instance whose services do not start"),
  SPOT_NOTICE("an instance of a pool gets a spot notice, and is terminated two minutes later"),
  TERMINATED("an instance of a pool is terminated without a notice"),
  LIVES_ON("a pool replaces an instance, which lives on beside its successor");

  /** How many times its timeout a slow start or stop takes, if the fault has its full strength. */
  public static final int MAX_SLOWNESS = 5;

  private final String phrase;

  FaultKind(String phrase) {
    this.phrase = phrase;
  }

  /** Returns the description. For a node fault, it follows the node's name. */
  public String phrase() {
    return phrase;
  }

  /** Returns the description as a full sentence. */
  public String describe() {
    return isNodeFault() ? "a node " + phrase : phrase;
  }

  /** Returns whether the fault happens in a cloud of this provider. */
  public boolean happensAt(Provider provider) {
    return switch (this) {
      case PEERS_LATE, CURSORS_EXPIRE, CLOUD_UNASSIGNS, ETAGS_CHANGE -> provider == Provider.OCI;
      case STORE_THROTTLES, INDEX_LAGS -> provider == Provider.AWS;
      default -> !isOfPool() || provider == Provider.AWS;
    };
  }

  /**
   * Returns whether the fault affects all clusters, which share the functions, the store and the
   * cloud.
   */
  public boolean isGlobal() {
    return !isNodeFault() && this != ADDRESS_STRAYS && compareTo(OPERATOR) < 0;
  }

  /**
   * Returns whether this is a fault of the store, the functions or the cloud that a handover may
   * wait for.
   */
  public boolean delaysAHandover() {
    return isGlobal() && this != NOTIFIER_FAILS && this != JOURNAL_DOWN && this != FUNCTION_DOUBLED;
  }

  /**
   * Returns whether the fault may keep the controller from seeing an outage, or from reporting it.
   * No alert needs the cloud's API, so only a wrong answer of it does.
   */
  public boolean delaysAnAlert() {
    return switch (this) {
      case CLOUD_THROTTLES,
          CLOUD_SLOW,
          CLOUD_DOWN,
          CLOUD_LATE,
          CLOUD_LOSES_REPLIES,
          CLOUD_PARTIAL,
          CLOUD_REFUSES,
          CLOUD_REFUSES_ONE,
          CLOUD_UNASSIGNS,
          ETAGS_CHANGE,
          FENCE_FAILS,
          LISTING_FAILS,
          FUNCTION_DOUBLED ->
          false;
      default -> isGlobal();
    };
  }

  /** Returns whether the fault affects one node. */
  public boolean isNodeFault() {
    return compareTo(STORE_DOWN) < 0;
  }

  /**
   * Returns whether the fault is a firewall rule, which changes nothing for a node's beacon and
   * services.
   */
  public boolean isOfFirewall() {
    return this == DROPS_CLIENTS || this == PORT_BLOCKED;
  }

  /** Returns whether the fault affects a node's services, and not its beacon or its network. */
  public boolean isOfService() {
    return compareTo(SERVICE_CRASH) >= 0 && isNodeFault();
  }

  /** Returns whether the fault is something that an operator does. */
  public boolean isOfOperator() {
    return compareTo(OPERATOR) >= 0 && compareTo(REPLACED) < 0;
  }

  /** Returns whether the fault affects only the peer link. */
  public boolean isOfLink() {
    return compareTo(LINK_CUT) >= 0 && compareTo(LINK_FORGED) <= 0;
  }

  /** Returns whether the fault affects only clusters with a pool. */
  public boolean isOfPool() {
    return this == LISTING_FAILS || compareTo(REPLACED) >= 0;
  }
}

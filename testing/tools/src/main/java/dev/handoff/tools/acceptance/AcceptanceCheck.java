package dev.handoff.tools.acceptance;

/** The checks of an acceptance run, in report order. */
public enum AcceptanceCheck {
  START("The cluster starts", "Both beacons report, and one node serves every address."),
  OPERATOR_MOVE("An operator moves the group", "The addresses follow a switchover."),
  SERVICE_KILLED("The service is killed", "A failed service moves the addresses."),
  STORE_CUT_OFF(
      "A node is cut off from the store",
      "A node without a connection stops its service, and the other node takes over."),
  NODE_STOPPED("A node is stopped", "The addresses move away from a node that loses its power."),
  URGENT_HEARTBEAT(
      "Urgent heartbeats arrive within 2 s",
      "The controller decides at most 2 s after a node has detected a failure."),
  ALERTS("Alerts arrive", "A subscriber of the topic gets an alert for each failover."),
  DOCTOR(
      "'handoff doctor' reports no failure",
      "Permissions, tags, network and triggers are correct."),
  OWN_HEARTBEAT_ONLY(
      "A node writes its own heartbeat only",
      "The policy of the nodes refuses another node's item, and what the controller writes."),
  TAG_REQUIRED(
      "An address without the tag is not moved",
      "The controller's policy denies the move, the journal reports it, and adding "
          + "the tag resumes it."),
  OPEN_CONNECTION(
      "The firewall lets an open connection reach the new owner",
      "A rule for all sources admits segments whose handshake went to the other node. A NAT gateway"
          + " needs that to keep its connections."),
  SNAPSHOT(
      "The function starts from a snapshot",
      "Its log has no error after a restore, and says that everything was loaded."),
  PAGER_FILTER(
      "The filter for pages works",
      "A subscription with the manual's filter policy gets a page and its all-clear, and no warning."),
  SILENT_ALARM(
      "The alarm 'controller-silent' is raised",
      "Operators get a mail when the controller stops running."),
  SELINUX(
      "SELinux denies Handoff nothing",
      "No denial in a node's audit log concerns the beacon or its service."),
  MAIL("Alerts are mailed", "The subscription is confirmed, and a failover arrives as mail."),
  FIRST_ANSWER(
      "The function answers after an idle night",
      "How long the first answer takes, and the next one."),
  HOURLY_SCHEDULE(
      "Resource Scheduler invokes the function", "Its log has a line at the full hour."),
  HEARTBEATS_MISSING_ALARM(
      "The alarm 'heartbeats-missing' wakes the controller",
      "With all beacons stopped, within how many minutes and how often.");

  private final String title;
  private final String proves;

  AcceptanceCheck(String title, String proves) {
    this.title = title;
    this.proves = proves;
  }

  /** Returns the check as a short sentence. */
  public String title() {
    return title;
  }

  /** Returns what a pass proves: the row of the checklist in the documentation. */
  public String proves() {
    return proves;
  }
}

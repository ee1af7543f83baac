package dev.handoff.ui;

/** Cloud names as typed on the command line. */
public enum CloudName {
  aws("AWS"),
  oci("Oracle Cloud");

  private final String displayName;

  CloudName(String displayName) {
    this.displayName = displayName;
  }

  public String describe() {
    return displayName;
  }
}

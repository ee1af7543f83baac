package dev.handoff.cli;

/** The clouds, as people write them. */
public enum CloudName {
  aws("AWS"),
  oci("Oracle Cloud");

  private final String words;

  CloudName(String words) {
    this.words = words;
  }

  public String describe() {
    return words;
  }
}

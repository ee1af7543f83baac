package dev.handoff.oci.network;

/**
 * Something about the network of a cluster that a person should know before an address must move.
 *
 * @param what is wrong, where
 * @param remedy what to do about it, a command where there is one
 */
public record NetworkFinding(Weight weight, String what, String remedy) {

  /** How bad it is. */
  public enum Weight {
    /** An address cannot be led to one of its nodes. */
    FAIL,
    /** It can, but something else may surprise. */
    WARN
  }

  static NetworkFinding fail(String what, String remedy) {
    return new NetworkFinding(Weight.FAIL, what, remedy);
  }

  static NetworkFinding warn(String what, String remedy) {
    return new NetworkFinding(Weight.WARN, what, remedy);
  }
}

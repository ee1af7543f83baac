package dev.handoff.controller.alert;

import dev.handoff.events.Alert;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The subject line of an alert: {@code CLUSTER/GROUP: ADDRESS}, followed by the effect on clients
 * and the cause.
 *
 * <p>A subject that is too long is shortened by dropping its least important parts, in this order:
 * most digits of cloud IDs, all addresses but the first, the group, the details of the wording, and
 * the middle of long names. The cluster, one address and the cause are kept.
 *
 * @param group the affected group, or null if the alert is about the whole cluster
 * @param addresses the display names of the affected addresses; the list may be empty
 * @param wordings the alternatives for the text after the address, from the most detailed to the
 *     shortest
 */
record SubjectLine(
    String cluster, @Nullable String group, List<String> addresses, List<String> wordings) {

  /**
   * Matches an AWS resource ID, such as an instance ID. Captures the prefix and the first digits,
   * which are enough to distinguish two instances.
   */
  private static final Pattern AWS_ID = Pattern.compile("\\b([a-z]+-[0-9a-f]{5})[0-9a-f]{12}\\b");

  /**
   * Matches an Oracle Cloud ID. Captures the last characters, because these IDs differ at the end.
   */
  private static final Pattern OCID = Pattern.compile("\\bocid1\\.[a-z0-9.-]+([a-z0-9]{6})\\b");

  /**
   * Matches a long name, but never an IP address. Captures the end of the name as well as the
   * start, because node names usually differ at the end.
   */
  private static final Pattern LONG_NAME =
      Pattern.compile("(?<![\\w.:-])([A-Za-z][\\w-]{5})[\\w.-]{6,}([\\w.-]{5}\\w)");

  /** Returns the subject line with all details, regardless of its length. */
  String formatInFull() {
    return formatSubject(formatClusterAndGroup(), formatAddresses(), wordings.getFirst());
  }

  /**
   * Returns the most detailed form of the subject line that fits into {@link
   * Alert#MAX_SUBJECT_LENGTH} characters.
   */
  String formatToFit() {
    List<String> forms = new ArrayList<>(List.of(formatInFull()));
    String detailed = wordings.getFirst();
    forms.add(shortenCloudIds(formatInFull()));
    forms.add(
        shortenCloudIds(
            formatSubject(formatClusterAndGroup(), formatFirstAddressAndCount(), detailed)));
    // Keep the group's name if the subject has no address, because nothing else would identify the
    // affected clients.
    String prefix = addresses.isEmpty() ? formatClusterAndGroup() : cluster;
    wordings.forEach(wording ->
        forms.add(shortenCloudIds(formatSubject(prefix, formatFirstAddressAndCount(), wording))));
    wordings.forEach(wording ->
        forms.add(
            shortenLongNames(
                shortenCloudIds(formatSubject(prefix, formatFirstAddressAndCount(), wording)))));
    return Alert.subjectLine(
        forms.stream()
            .filter(form -> form.length() <= Alert.MAX_SUBJECT_LENGTH)
            .findFirst()
            .orElse(forms.getLast()));
  }

  private String formatClusterAndGroup() {
    boolean omitsGroup = group == null || group.equals(cluster) || addresses.contains(group);
    return omitsGroup ? cluster : cluster + "/" + group;
  }

  /**
   * Returns the addresses as a singular phrase, so that the words after them, such as "is DOWN",
   * are the same for any number of addresses.
   */
  private String formatAddresses() {
    return addresses.size() == 2
        ? "%s (and %s)".formatted(addresses.getFirst(), addresses.getLast())
        : formatFirstAddressAndCount();
  }

  private String formatFirstAddressAndCount() {
    return addresses.size() <= 1
        ? String.join("", addresses)
        : addresses.getFirst() + " +" + (addresses.size() - 1);
  }

  private static String formatSubject(String prefix, String address, String wording) {
    return prefix + ": " + (address.isEmpty() ? "" : address + " ") + wording;
  }

  private static String shortenCloudIds(String text) {
    return OCID.matcher(AWS_ID.matcher(text).replaceAll("$1..")).replaceAll("ocid..$1");
  }

  private static String shortenLongNames(String text) {
    return LONG_NAME.matcher(text).replaceAll("$1..$2");
  }
}

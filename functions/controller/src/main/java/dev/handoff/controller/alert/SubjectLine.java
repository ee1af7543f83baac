package dev.handoff.controller.alert;

import dev.handoff.events.Alert;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The subject of an alert: {@code CLUSTER/GROUP: ADDRESS} and then what clients get, and why.
 *
 * <p>A subject that is too long loses what the reader can best do without: most digits of the
 * cloud's ids, then all addresses but the first, the group, and the details of its wording. The
 * cluster, one address and the cause stay.
 *
 * @param group null: the alert is about the whole cluster
 * @param addresses may be empty
 * @param wordings what follows the address, from the most detailed to the shortest
 */
record SubjectLine(
    String cluster, @Nullable String group, List<String> addresses, List<String> wordings) {

  /** Matches an id of AWS, such as an instance's. Its first digits tell two instances apart. */
  private static final Pattern AWS_ID = Pattern.compile("\\b([a-z]+-[0-9a-f]{5})[0-9a-f]{12}\\b");

  /** Matches an id of Oracle Cloud, which differs from others at its end. */
  private static final Pattern OCID = Pattern.compile("\\bocid1\\.[a-z0-9.-]+([a-z0-9]{6})\\b");

  /**
   * Matches a long name. Names of nodes usually differ at their end. An IP address never matches.
   */
  private static final Pattern LONG_NAME =
      Pattern.compile("(?<![\\w.:-])([A-Za-z][\\w-]{5})[\\w.-]{6,}([\\w.-]{5}\\w)");

  /** Returns the subject with all details, however long. */
  String formatInFull() {
    return formatSubject(formatClusterAndGroup(), formatAddresses(), wordings.getFirst());
  }

  /** Returns the most detailed form that fits into a mail's subject. */
  String formatToFit() {
    List<String> forms = new ArrayList<>(List.of(formatInFull()));
    String detailed = wordings.getFirst();
    forms.add(shortenCloudIds(formatInFull()));
    forms.add(
        shortenCloudIds(
            formatSubject(formatClusterAndGroup(), formatFirstAddressAndCount(), detailed)));
    // Without an address, only the group says which clients are meant.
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

  private String formatAddresses() {
    return addresses.size() <= 2 ? String.join(", ", addresses) : formatFirstAddressAndCount();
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

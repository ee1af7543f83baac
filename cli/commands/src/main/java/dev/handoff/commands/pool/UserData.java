package dev.handoff.commands.pool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The user data of a launch template. The beacon's script is added as a second part of a MIME
 * archive, as cloud-init's page "User data formats" describes. So the user's own part may have any
 * format, and can be taken out again byte for byte.
 *
 * @param content the uncompressed user data, with one character for each byte
 */
record UserData(String content) {

  /** EC2's limit on the size of user data, in bytes before base64 encoding. */
  private static final int MAX_BYTES = 16 * 1024;

  private static final String BOUNDARY = "handoff-user-data";
  private static final String PART_SEPARATOR = "\n--" + BOUNDARY + "\n";
  private static final String ARCHIVE_HEADER =
      "Content-Type: multipart/mixed; boundary=\"" + BOUNDARY + "\"\nMIME-Version: 1.0\n";

  /**
   * The MIME header of the user's own part. It suits any format, because cloud-init detects the
   * format of a plain-text part from the part's first line.
   */
  private static final String PLAIN_PART_HEADER = "Content-Type: text/plain\n\n";

  private static final String BASE64_PART_HEADER =
      "Content-Type: text/plain\nContent-Transfer-Encoding: base64\n\n";

  /**
   * The MIME header of the beacon's script. The file name sorts last, because cloud-init runs
   * scripts in the order of their names, and the user's services must be set up before the beacon.
   */
  private static final String SCRIPT_PART_HEADER =
      "Content-Type: text/x-shellscript\nContent-Disposition: attachment; filename=\"zz-handoff\"\n\n";

  private static final Pattern ARCHIVE =
      Pattern.compile(
          "(?s)%s(?:%s(.*))?%s.*"
              .formatted(
                  Pattern.quote(ARCHIVE_HEADER),
                  Pattern.quote(PART_SEPARATOR),
                  Pattern.quote(PART_SEPARATOR + SCRIPT_PART_HEADER)));

  /**
   * Decodes user data as EC2 returns it: in base64, and possibly compressed. A null argument gives
   * empty user data.
   */
  static UserData decode(@Nullable String base64) throws IOException {
    byte[] bytes = base64 == null ? new byte[0] : Base64.getMimeDecoder().decode(base64);
    if (bytes.length > 1 && bytes[0] == 0x1f && bytes[1] == (byte) 0x8b) {
      try (var in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
        bytes = in.readAllBytes();
      }
    }
    return new UserData(new String(bytes, ISO_8859_1));
  }

  /**
   * Returns the user data in base64 for EC2, or null if it is empty. The data is compressed only if
   * it exceeds EC2's size limit.
   *
   * @throws IOException if the data exceeds the limit even when compressed
   */
  @Nullable String encode() throws IOException {
    byte[] bytes = content.getBytes(ISO_8859_1);
    if (bytes.length > MAX_BYTES) {
      var compressed = new ByteArrayOutputStream();
      try (var out = new GZIPOutputStream(compressed)) {
        out.write(bytes);
      }
      bytes = compressed.toByteArray();
    }
    if (bytes.length > MAX_BYTES) {
      throw new IOException(
          "with the beacon's script, its user data has %d bytes even when compressed, and EC2 allows %d. Move some of yours into the image."
              .formatted(bytes.length, MAX_BYTES));
    }
    return bytes.length == 0 ? null : Base64.getEncoder().encodeToString(bytes);
  }

  /**
   * Returns a copy that runs the given beacon script last. The script replaces any beacon script
   * that Handoff added earlier. If the user's own part already contains the script, returns only
   * that part.
   */
  UserData withBeaconScript(String script) throws IOException {
    String added = new String(script.getBytes(StandardCharsets.UTF_8), ISO_8859_1);
    UserData userPart = withoutAddedScript();
    if (userPart.content.contains(added.strip())) {
      return userPart;
    }
    String first = userPart.content.isEmpty() ? "" : PART_SEPARATOR + userPart.toMimePart();
    return new UserData(
        ARCHIVE_HEADER
            + first
            + PART_SEPARATOR
            + SCRIPT_PART_HEADER
            + added
            + "\n--"
            + BOUNDARY
            + "--\n");
  }

  /**
   * Returns the user's original user data, without the beacon script that Handoff added.
   *
   * @throws IOException if the archive was edited, so that it cannot be taken apart
   */
  UserData withoutAddedScript() throws IOException {
    if (!content.contains(BOUNDARY)) {
      return this;
    }
    Matcher archive = ARCHIVE.matcher(content);
    String part = archive.matches() ? archive.group(1) : content;
    boolean endsWithTheScript =
        content.indexOf(PART_SEPARATOR, content.indexOf(SCRIPT_PART_HEADER)) < 0;
    if (part == null && endsWithTheScript) {
      return new UserData("");
    }
    if (part == null || !endsWithTheScript || part.contains(BOUNDARY)) {
      throw new IOException(
          "its user data was edited around the lines '--%s'. Put your own user data back, without those lines and the part 'zz-handoff'."
              .formatted(BOUNDARY));
    }
    return part.startsWith(BASE64_PART_HEADER)
        ? decode(part.substring(BASE64_PART_HEADER.length()))
        : new UserData(
            part.startsWith(PLAIN_PART_HEADER) ? part.substring(PLAIN_PART_HEADER.length()) : part);
  }

  /**
   * Returns whether the user data contains the node setup script of the Terraform module {@code
   * aws-node}.
   */
  boolean containsNodeSetupScript() {
    return content.contains("# Sets up a Handoff node");
  }

  private String toMimePart() {
    String headers = content.split("\r?\n\r?\n", 2)[0];
    if (headers.matches("(?is)[\\w-]+:.*") && headers.matches("(?is).*mime-version:.*")) {
      // Add no header, because the content is a MIME archive that has its own headers.
      return content;
    }
    // Encode non-ASCII content in base64, because cloud-init reads the archive as text and would
    // corrupt those bytes.
    return content.chars().allMatch(c -> c < 128)
        ? PLAIN_PART_HEADER + content
        : BASE64_PART_HEADER
            + Base64.getMimeEncoder(76, new byte[] {'\n'})
                .encodeToString(content.getBytes(ISO_8859_1));
  }
}

package dev.handoff.packages.format;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * What all packages of one build have in common.
 *
 * @param projectVersion as in the POM, for example {@code 1.2.0-SNAPSHOT}
 * @param time the timestamp of every packaged file
 */
public record PackageBuild(String projectVersion, Instant time) {

  private static final DateTimeFormatter RFC_2822 =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss xx", Locale.ROOT);

  /** The version for dpkg and rpm. Both sort {@code 1.2.0~snapshot} before {@code 1.2.0}. */
  public String version() {
    return projectVersion.replace('-', '~').toLowerCase(Locale.ROOT);
  }

  /** Debian's name for the architecture of this JDK, which supplies the packaged runtime. */
  public String debArchitecture() {
    return System.getProperty("os.arch").replace("aarch64", "arm64");
  }

  /** The name that rpm and {@code uname -m} use for the same architecture. */
  public String rpmArchitecture() {
    return System.getProperty("os.arch").replace("amd64", "x86_64");
  }

  /** Replaces the placeholders VERSION, ARCHITECTURE, DATE and DAY, each between two at signs. */
  public String fill(String template) {
    return template
        .replace("@VERSION@", version())
        .replace("@ARCHITECTURE@", debArchitecture())
        .replace("@DATE@", RFC_2822.format(time.atOffset(ZoneOffset.UTC)))
        .replace("@DAY@", DateTimeFormatter.ISO_LOCAL_DATE.format(time.atOffset(ZoneOffset.UTC)));
  }
}

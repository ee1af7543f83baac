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
 * @param portable whether the packages are for all architectures, and so contain no Java runtime
 */
public record PackageBuild(String projectVersion, Instant time, boolean portable) {

  private static final DateTimeFormatter RFC_2822 =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss xx", Locale.ROOT);

  /** Describes packages that contain a runtime from this JDK. */
  public PackageBuild(String projectVersion, Instant time) {
    this(projectVersion, time, false);
  }

  /** Returns the same build for packages that use the distribution's Java. */
  public PackageBuild withSystemJava() {
    return new PackageBuild(projectVersion, time, true);
  }

  /** The version for dpkg and rpm. Both sort {@code 1.2.0~snapshot} before {@code 1.2.0}. */
  public String version() {
    return projectVersion.replace('-', '~').toLowerCase(Locale.ROOT);
  }

  /** Debian's name for the architecture of this JDK, which supplies the packaged runtime. */
  public String debArchitecture() {
    return portable ? "all" : System.getProperty("os.arch").replace("aarch64", "arm64");
  }

  /** The name that rpm and {@code uname -m} use for the same architecture. */
  public String rpmArchitecture() {
    return portable ? "noarch" : System.getProperty("os.arch").replace("amd64", "x86_64");
  }

  /** Replaces the placeholders, which are names between two at signs. */
  public String fill(String template) {
    return template
        .replace("@VERSION@", version())
        .replace("@ARCHITECTURE@", debArchitecture())
        .replace(
            "@RUNTIME_DEB@",
            portable ? "openjdk-25-jre-headless | java25-runtime-headless" : "libc6 (>= 2.17)")
        .replace(
            "@RUNTIME_RPM@",
            portable
                ? "(java-25-openjdk-headless or java-25-amazon-corretto-headless)"
                : "libc.so.6(GLIBC_2.17)(64bit)")
        .replace(
            "@RUNTIME_TEXT@",
            portable
                ? "It runs on the distribution's Java 25, on any architecture."
                : "It brings a Java runtime of its own and needs none of the system.")
        .replace("@DATE@", RFC_2822.format(time.atOffset(ZoneOffset.UTC)))
        .replace("@DAY@", DateTimeFormatter.ISO_LOCAL_DATE.format(time.atOffset(ZoneOffset.UTC)));
  }
}

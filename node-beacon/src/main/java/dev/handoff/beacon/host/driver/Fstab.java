package dev.handoff.beacon.host.driver;

import dev.handoff.config.TextFiles;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the lines of {@code /etc/fstab} with which a boot would touch the owner's disk. */
public final class Fstab {

  /** A device that is named by a tag, as in fstab, or by an option of {@code mount}. */
  private static final Pattern TAG =
      Pattern.compile("(?:((?:PART)?(?:UUID|LABEL))=|(-U|--uuid|-L|--label)[ =]*)\"?([^\"]+)\"?");

  /**
   * A file system that a service mounts.
   *
   * @param isUnit whether the service is the directory's mount unit, which the beacon can block
   */
  public record Mount(String device, String directory, boolean isUnit) {}

  private record Line(String device, String directory, boolean isUsedAtBoot) {}

  private final Path root;

  /**
   * Creates a reader of a machine's fstab.
   *
   * @param root the directory that has the machine's {@code etc} and {@code dev}
   */
  Fstab(Path root) {
    this.root = root;
  }

  /** Returns what to change so that a boot leaves a file system alone, or empty if it does. */
  Optional<String> findWarning(Mount mount) {
    for (Line line : readLines()) {
      boolean isSameDirectory =
          trimSlashes(line.directory()).equals(trimSlashes(mount.directory()));
      if (isSameDirectory && mount.isUnit()) {
        if (line.isUsedAtBoot()) {
          return warn("give the line for %s the option noauto, and 0 as its last field", line);
        }
      } else if (isSameDirectory || isSameDevice(line.device(), mount.device())) {
        // noauto is not enough here, because any unit that needs the directory pulls the mount in.
        return warn("remove the line for %s", line);
      }
    }
    return Optional.empty();
  }

  private static Optional<String> warn(String remedy, Line line) {
    return Optional.of(
        "/etc/fstab lets a boot check or mount the owner's disk: "
            + remedy.formatted(line.directory()));
  }

  private List<Line> readLines() {
    try {
      return TextFiles.read(root.resolve("etc/fstab"))
          .lines()
          .map(line -> line.strip().split("\\s+", -1))
          .filter(fields -> fields.length >= 2 && !fields[0].startsWith("#"))
          .map(Fstab::toLine)
          .toList();
    } catch (IOException _) {
      return List.of(); // A machine needs no fstab.
    }
  }

  private static Line toLine(String[] fields) {
    boolean isMounted = fields.length < 4 || !List.of(fields[3].split(",", -1)).contains("noauto");
    boolean isChecked = fields.length >= 6 && fields[5].matches("0*[1-9][0-9]*");
    return new Line(fields[0], fields[1].replace("\\040", " "), isMounted || isChecked);
  }

  private static String trimSlashes(String directory) {
    return directory.replaceAll("/+$", "");
  }

  private boolean isSameDevice(String first, String second) {
    Optional<Path> device = findDevice(first);
    return device.isPresent() && device.equals(findDevice(second));
  }

  /**
   * Returns the device file behind a name, or empty for a source such as tmpfs or an NFS export.
   */
  private Optional<Path> findDevice(String name) {
    Matcher tag = TAG.matcher(name);
    String path = tag.matches() ? "/dev/disk/by-" + kindOf(tag) + "/" + tag.group(3) : name;
    try {
      return path.startsWith("/dev/")
          ? Optional.of(root.resolve(path.substring(1)).toRealPath())
          : Optional.empty();
    } catch (IOException | InvalidPathException _) {
      return Optional.empty(); // The device is not attached.
    }
  }

  private static String kindOf(Matcher tag) {
    if (tag.group(1) != null) {
      return tag.group(1).toLowerCase(Locale.ROOT);
    }
    return List.of("-U", "--uuid").contains(tag.group(2)) ? "uuid" : "label";
  }
}

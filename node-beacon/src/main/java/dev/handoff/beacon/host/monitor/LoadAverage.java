package dev.handoff.beacon.host.monitor;

import dev.handoff.beacon.loop.message.Measurement;
import dev.handoff.events.spec.Probe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures the load average per processor. */
final class LoadAverage {

  private static final Path LOAD_AVERAGE_FILE = Path.of("/proc/loadavg");

  /**
   * The file that lists all online processors. The load average covers the whole machine, whereas
   * this process may be limited to fewer processors.
   */
  private static final Path ONLINE_CPUS_FILE = Path.of("/sys/devices/system/cpu/online");

  private LoadAverage() {}

  /** Reads the load from the kernel. */
  static Measurement measure(Probe.Load probe) {
    try {
      return loadPercent(
          probe.minutes(), Files.readString(LOAD_AVERAGE_FILE), Files.readString(ONLINE_CPUS_FILE));
    } catch (IOException | NumberFormatException e) {
      return new Measurement.Unknown("the load cannot be read: " + e);
    }
  }

  /**
   * Returns the load average per processor, as a percentage.
   *
   * @param averages the load averages over 1, 5 and 15 minutes, such as {@code 0.52 0.58 0.59 1/977
   *     31415}
   * @param processors the list of online processors, such as {@code 0-3,6}
   * @throws NumberFormatException if either text has a different format
   */
  static Measurement.Level loadPercent(int minutes, String averages, String processors) {
    String[] fields = averages.strip().split(" ", -1);
    int index = Probe.Load.AVERAGING_MINUTES.indexOf(minutes);
    if (index < 0 || index >= fields.length) {
      throw new NumberFormatException("no average of " + minutes + " minutes in " + averages);
    }
    double percent = 100 * Double.parseDouble(fields[index]) / countProcessors(processors);
    return new Measurement.Level(Math.clamp(percent, 0, Integer.MAX_VALUE / 2.0));
  }

  private static int countProcessors(String cpuRanges) {
    int count = 0;
    for (String range : cpuRanges.strip().split(",", -1)) {
      String[] bounds = range.split("-", 2);
      count += Integer.parseInt(bounds[bounds.length - 1]) - Integer.parseInt(bounds[0]) + 1;
    }
    if (count < 1) {
      throw new NumberFormatException("no processor in " + cpuRanges);
    }
    return count;
  }
}

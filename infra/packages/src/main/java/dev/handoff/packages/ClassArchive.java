package dev.handoff.packages;

import dev.handoff.beacon.BeaconMain;
import dev.handoff.beacon.footprint.Footprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Builds archives of the beacon's classes. The JVM maps an archive instead of reading jars.
 *
 * <p>They are built here rather than at install time, so that only tested code runs and {@code dpkg
 * --verify} covers them. They are class archives (AppCDS), not AOT caches: the JVM checks the path,
 * size and time of the jars, and ignores an archive that does not match. JDK 25.0.3 runs stale
 * classes from an AOT cache after a jar changes (JDK-8377932). An archive can also hold pre-linked
 * classes, which is what makes that cache fast.
 */
final class ClassArchive {

  private ClassArchive() {}

  /**
   * Maps each archive to its store. Each cloud has its own, because even unused classes take
   * memory.
   */
  private static final Map<String, String> STORES =
      Map.of("classes-aws.jsa", "dynamodb", "classes-oci.jsa", "oci");

  /**
   * Runs a beacon for some seconds against each cloud's stores on loopback, with TLS and the
   * credentials of an instance, and archives the classes that it loads.
   *
   * @param home the folder that will be {@link Assembly#HOME}
   * @param installed the jars, by the paths that they will have
   */
  static void make(Path home, List<String> installed) throws IOException, InterruptedException {
    String classPath =
        String.join(
            ":",
            installed.stream().map(jar -> home + jar.substring(Assembly.HOME.length())).toList());
    List<String> java =
        List.of(
            home.resolve("runtime/bin/java").toString(),
            "@" + home.resolve("jvm.options"),
            "-cp",
            classPath);
    for (Map.Entry<String, String> each : STORES.entrySet()) {
      Path classes = Files.createTempFile("classes", ".lst");
      try {
        Files.write(classes, train(java, each.getValue()));
        dump(java, classes, home.resolve(each.getKey()));
      } finally {
        Files.delete(classes);
      }
    }
  }

  /**
   * Runs a beacon once.
   *
   * @return its class list, without the list's internal ids
   */
  private static List<String> train(List<String> java, String store)
      throws IOException, InterruptedException {
    Path list = Files.createTempFile(store, ".lst");
    List<String> arguments = new ArrayList<>(List.of(store, "0"));
    arguments.addAll(java);
    arguments.addAll(1 + 2, List.of("-Xshare:off", "-XX:DumpLoadedClassList=" + list));
    arguments.add(BeaconMain.class.getName());
    try {
      Footprint.main(arguments.toArray(String[]::new));
      return Files.readAllLines(list).stream()
          .map(line -> line.replaceFirst(" id: [0-9]+$", ""))
          .toList();
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException("the beacon could not be run to see which classes it loads", e);
    } finally {
      Files.delete(list);
    }
  }

  private static void dump(List<String> java, Path list, Path archive)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(java);
    command.addAll(
        1,
        Arrays.asList(
            "-Xshare:dump",
            "-Xlog:disable",
            // The JVM loads and links all classes at startup.
            "-XX:+AOTClassLinking",
            "-XX:SharedClassListFile=" + list,
            "-XX:SharedArchiveFile=" + archive));
    int code = new ProcessBuilder(command).inheritIO().start().waitFor();
    if (code != 0 || !Files.exists(archive)) {
      throw new IOException("the class archive could not be made: exit code " + code);
    }
  }
}

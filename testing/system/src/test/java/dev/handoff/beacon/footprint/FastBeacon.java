package dev.handoff.beacon.footprint;

import dev.handoff.beacon.BeaconMain;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.ConstantInstruction;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A copy of a checkout's packaged beacon that accepts any interval of heartbeats. The real one
 * refuses less than 100 ms, at which 50,000 heartbeats would take 83 minutes. Only that constant
 * differs.
 */
final class FastBeacon {

  private static final String HOME = "/usr/lib/handoff-beacon";
  private static final Long SHORTEST_MILLIS = 100L;

  private final Path home;
  private final String classPath;

  /**
   * Copies the beacon to a new folder, and creates its class archive.
   *
   * @param cloud {@code aws} or {@code oci}
   */
  FastBeacon(Path checkout, Path home, String cloud) throws IOException {
    this.home = home;
    String staged = checkout + "/infra/release/target/stage" + HOME;
    Program.of("cp", "-a", staged, home.toString()).run().orFail();
    String option = Files.readString(home.resolve("class-path")).strip();
    classPath = option.substring("-cp ".length()).replace(HOME, home.toString());
    for (String jar : classPath.split(":", -1)) {
      try (FileSystem files = FileSystems.newFileSystem(Path.of(jar))) {
        Path checks = files.getPath("dev/handoff/config/ValueChecks.class");
        if (Files.exists(checks)) {
          Files.write(checks, withoutShortestDuration(Files.readAllBytes(checks)));
        }
      }
    }
    Program.of(home + "/create-class-archive", cloud).run().orFail();
  }

  private static byte[] withoutShortestDuration(byte[] checks) {
    ClassTransform lower =
        ClassTransform.transformingMethodBodies(
            method -> method.methodName().equalsString("<clinit>"),
            (code, element) -> {
              if (element instanceof ConstantInstruction constant
                  && SHORTEST_MILLIS.equals(constant.constantValue())) {
                code.lconst_1();
              } else {
                code.with(element);
              }
            });
    return ClassFile.of().transformClass(ClassFile.of().parse(checks), lower);
  }

  String java() {
    return home + "/runtime/bin/java";
  }

  /** Starts the beacon as its unit does, with further flags for the JVM. */
  Process start(Path config, Path log, String... flags) throws IOException {
    List<String> command = new ArrayList<>(List.of(java(), "@" + home + "/jvm.options"));
    command.addAll(List.of(flags));
    command.addAll(List.of("-XX:SharedArchiveFile=" + home + "/classes.jsa", "-cp", classPath));
    command.addAll(List.of(BeaconMain.class.getName(), "--config", config.toString()));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("MALLOC_ARENA_MAX", "1");
    builder.environment().put("NOTIFY_SOCKET", "/nobody-listens");
    return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }
}

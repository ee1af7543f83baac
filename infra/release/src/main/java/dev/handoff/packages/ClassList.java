package dev.handoff.packages;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Prints the input for {@code java -Xshare:dump}, from which a node creates its class archive.
 *
 * <p>The list that the JVM records differs from run to run, so a reproducible build cannot record
 * it. It cannot be checked in either, because it refers to constant pool entries by index. The
 * files in {@code src/main/beacon/class-lists} therefore have only names: a class on each line,
 * followed by the lambdas that it uses. This program looks up the indexes, and skips names that no
 * longer exist. It must run on the packaged runtime, because jlink rewrites the classes of the JDK.
 */
public final class ClassList {

  private ClassList() {}

  /**
   * Prints the class list. The arguments are the files with the names.
   *
   * @throws IOException if one of the files or classes cannot be read
   */
  public static void main(String[] args) throws IOException {
    StringBuilder classes = new StringBuilder();
    StringBuilder directives = new StringBuilder();
    for (String file : args) {
      for (String line : Files.readAllLines(Path.of(file))) {
        if (line.startsWith("@")) {
          directives.append(line + "\n");
          continue;
        }
        List<String> words = List.of(line.split(" ", -1));
        String name = words.getFirst();
        try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
          if (in != null) {
            classes.append(name + "\n");
            directives.append("@cp " + name + indexes(in.readAllBytes(), words) + "\n");
          }
        }
      }
    }
    System.out.print(classes.append(directives));
  }

  /** Lists the constant pool entries that the JVM resolves in advance. */
  private static String indexes(byte[] classFile, List<String> lambdas) {
    StringBuilder indexes = new StringBuilder();
    for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
      if (entry instanceof ClassEntry
          || entry instanceof MemberRefEntry
          || (entry instanceof InvokeDynamicEntry site && callsOneOf(lambdas, site))) {
        indexes.append(' ').append(entry.index());
      }
    }
    return indexes.toString();
  }

  private static boolean callsOneOf(List<String> methods, InvokeDynamicEntry site) {
    return site.bootstrap().arguments().stream()
        .anyMatch(argument ->
            argument instanceof MethodHandleEntry handle
                && methods.contains(handle.reference().name().stringValue()));
  }
}

package dev.handoff.recipes;

import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.Host;
import dev.handoff.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of {@code handoff import} for the files that {@link KeepalivedTool} runs with a
 * private IP.
 *
 * @param spec unchanged, except for the names and IDs of the nodes
 * @param beaconSettings the {@code allow} key that the import has printed
 */
record ImportedPair(String spec, String beaconSettings) {

  private static final List<Host> HOSTS = List.of(Host.NODE_A, Host.NODE_B_BESIDE_A);
  private static final Pattern ALLOW = Pattern.compile("allow: \\{.*\n");
  private static final Map<Build, ImportedPair> BY_BUILD = new HashMap<>();

  /** Returns the result of the command in a build's tarball, which runs only once. */
  static synchronized ImportedPair of(Build build) throws IOException {
    ImportedPair pair = BY_BUILD.get(build);
    if (pair == null) {
      Path folder = Files.createTempDirectory("handoff-import");
      try {
        build.unpack(folder.resolve("handoff"));
        pair = runImport(List.of(folder.resolve("handoff/bin/handoff").toString()), folder);
      } finally {
        Program.of("rm", "-r", folder.toString()).run();
      }
      BY_BUILD.put(build, pair);
    }
    return pair;
  }

  /** Returns the result of the {@code handoff} that this command line starts in a folder. */
  static ImportedPair runImport(List<String> handoff, Path folder) throws IOException {
    ClusterSpec recipe =
        new RecipeFiles(Recipe.HAPROXY_PRIVATE_IP, Build.OWN, RecipeFiles.DEBIAN_13).spec();
    Path output = folder.resolve("cluster.yaml");
    List<String> command = new ArrayList<>(handoff);
    command.addAll(List.of("import", "--output=" + output));
    for (Host host : HOSTS) {
      Path home = Files.createDirectory(folder.resolve(host.name()));
      Host peer = HOSTS.get(1 - HOSTS.indexOf(host));
      for (var file : KeepalivedTool.renderFiles(recipe, host, peer, "eni-0").entrySet()) {
        Files.writeString(home.resolve(file.getKey()), file.getValue());
      }
      command.add(host.name() + "/keepalived.conf");
    }
    // The exit code is 1, because every notify script is marked for review.
    String remarks =
        Program.of(command).with(Map.of("HOME", folder.toString())).run(folder).output();
    Matcher allow = ALLOW.matcher(remarks);
    if (!allow.find()) {
      throw new AssertionError("'handoff import' printed no allow list:\n" + remarks);
    }
    return new ImportedPair(fillInNodes(Files.readString(output)), allow.group());
  }

  private static String fillInNodes(String imported) {
    String text = imported.replaceAll(" *# fill in:.*", "");
    for (Host host : HOSTS) {
      text = text.replace("ip-" + host.primary().replace('.', '-'), host.name());
    }
    return text.replace("FILL-IN-node-a", "0aaa").replace("FILL-IN-node-b", "0bbb");
  }
}

package dev.handoff.beacon.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * The allowlist of what a spec may run on this machine. A spec is remote input and the beacon often
 * runs as root, so the machine decides. Allowing a program that runs its arguments, such as {@code
 * sh}, allows everything.
 *
 * @param commands programs that may run with any arguments, as absolute paths; a path that ends
 *     with {@code /} allows all programs in that folder and below
 * @param commandLines programs that may run only with these arguments: an absolute path, and then
 *     each argument
 * @param environment variables that a spec may set for these programs: {@code NAME} allows any
 *     value, and {@code NAME=VALUE} only that value
 * @param files certificates and keys that checks may read, written like {@code commands}
 * @param agents resource agents, as {@code PROVIDER:AGENT}
 * @param parameters parameters that a spec may pass to these agents, written like {@code
 *     environment}
 * @param agentRoot the directory below which agents are installed, in {@code
 *     resource.d/PROVIDER/AGENT}
 */
public record Allowed(
    Names commands,
    Set<List<String>> commandLines,
    Names environment,
    Names files,
    Names agents,
    Names parameters,
    Path agentRoot) {

  /** Install path of the {@code resource-agents} package. */
  public static final Path AGENT_ROOT = Path.of("/usr/lib/ocf");

  /** The empty allowlist, which is the default. */
  public static final Allowed NOTHING =
      new Allowed(Names.NONE, Set.of(), Names.NONE, Names.NONE, Names.NONE, Names.NONE, AGENT_ROOT);

  public Allowed {
    commandLines = Set.copyOf(commandLines);
  }

  /**
   * The entries of one section of the allowlist, such as program paths or variable names.
   *
   * @param any whether every name is allowed, in which case {@code names} is empty
   */
  public record Names(boolean any, Set<String> names) {

    public static final Names NONE = new Names(false, Set.of());
    public static final Names ANY = new Names(true, Set.of());

    public Names {
      names = Set.copyOf(names);
    }

    /** Returns a list that allows only the given names. */
    public static Names of(String... names) {
      return new Names(false, Set.of(names));
    }

    private boolean allowsPath(Path file) {
      String path = file.normalize().toString();
      return any
          || (!hasParentReference(file)
              && names.stream()
                  .anyMatch(
                      name -> name.endsWith("/") ? path.startsWith(name) : path.equals(name)));
    }

    private boolean allowsSetting(String name, String value) {
      return any || names.contains(name) || names.contains(name + "=" + value);
    }
  }

  /**
   * Returns whether a program may run with these arguments.
   *
   * @param program an absolute path. Symbolic links are not resolved here; their write permissions
   *     are checked when the program runs. A path with {@code ..} is rejected, because {@code ..}
   *     after a link can lead outside the allowed folder
   */
  public boolean allowsCommand(Path program, List<String> arguments) {
    return commands.allowsPath(program)
        || commandLines.stream()
            .anyMatch(line ->
                Names.of(line.getFirst()).allowsPath(program)
                    && line.subList(1, line.size()).equals(arguments));
  }

  /** Returns whether a check may read a file. The path is treated like that of a program. */
  public boolean allowsFile(Path file) {
    return files.allowsPath(file);
  }

  /**
   * Returns the error message for an item that the allowlist forbids, with instructions for
   * allowing it.
   *
   * @param entry the entry that the operator must add to the allowlist
   * @param key the key under {@code allow} to which the entry belongs
   */
  public static String describeRefusal(String refusedItem, String entry, String key) {
    return "the beacon.yaml of this machine does not allow %s: add %s to '%s' of 'allow' in beacon_settings, and enroll again"
        .formatted(refusedItem, entry, key);
  }

  /** Returns whether a path contains {@code ..}. */
  public static boolean hasParentReference(Path path) {
    for (Path part : path) {
      if (part.toString().equals("..")) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a spec may set this environment variable to this value. */
  public boolean allowsVariable(String name, String value) {
    return environment.allowsSetting(name, value);
  }

  /** Returns whether a spec may pass this parameter and value to a resource agent. */
  public boolean allowsParameter(String name, String value) {
    return parameters.allowsSetting(name, value);
  }

  /**
   * Returns whether a spec may run a resource agent.
   *
   * @param agent the agent's name, as {@code PROVIDER:AGENT}
   */
  public boolean allowsAgent(String agent) {
    return agents.any() || agents.names().contains(agent);
  }
}

package dev.handoff.ui.help;

import dev.handoff.config.Suggestion;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the manual, or writes it as files that {@code man} finds. */
@Command(
    name = "man",
    description = {
      "Print or install the man pages.",
      "This command is not a stable interface, and may change in any release."
    },
    footer = {"handoff man status | man -l -", "handoff man --into ~/.local/share/man/man1"})
public final class ManCommand extends BaseCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "COMMAND",
      description = "The command to describe. Default: handoff itself.")
  private @Nullable String name;

  @Option(
      names = "--into",
      paramLabel = "FOLDER",
      description = "Write all pages to this directory.")
  private @Nullable Path folder;

  @Override
  public Integer call() throws InvalidInputException, IOException {
    CommandSpec root = command.root();
    if (folder != null) {
      writeAllManPages(root, folder);
      return ExitCode.DONE;
    }
    out().print(renderManPage(root, name));
    out().flush();
    return ExitCode.DONE;
  }

  private static String renderManPage(CommandSpec root, @Nullable String subcommandName)
      throws InvalidInputException {
    if (subcommandName == null) {
      return ManPage.of(root);
    }
    CommandLine subcommand = root.subcommands().get(subcommandName);
    if (subcommand == null) {
      List<String> all = List.copyOf(root.subcommands().keySet());
      throw new InvalidInputException(
          "there is no command '"
              + subcommandName
              + "': "
              + Suggestion.describeAlternatives(subcommandName, all));
    }
    return ManPage.of(subcommand.getCommandSpec());
  }

  private static void writeAllManPages(CommandSpec root, Path folder) throws IOException {
    Files.createDirectories(folder);
    Map<String, CommandSpec> all = new TreeMap<>();
    all.put(root.name(), root);
    root.subcommands()
        .forEach((name, line) -> all.put(root.name() + "-" + name, line.getCommandSpec()));
    all.forEach((name, spec) -> {
      try {
        Files.writeString(folder.resolve(name + ".1"), ManPage.of(spec));
      } catch (IOException e) {
        throw new UncheckedIOException(folder + ": " + e.getMessage(), e);
      }
    });
  }
}

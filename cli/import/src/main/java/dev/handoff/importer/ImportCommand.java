package dev.handoff.importer;

import dev.handoff.importer.draft.ImportResult;
import dev.handoff.importer.draft.ImportResult.Imported;
import dev.handoff.importer.draft.ImportResult.Refused;
import dev.handoff.importer.draft.TargetCloud;
import dev.handoff.ui.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Turns a Pacemaker or keepalived configuration into a cluster spec. */
@Command(
    name = "import",
    description = {
      "Convert a Pacemaker or keepalived configuration to a spec.",
      "The command reads CIB XML, the output of 'crm configure show',"
          + " and keepalived.conf with its notify scripts.",
      "Anything it cannot convert is marked 'fill in' in the spec and listed on"
          + " standard error. The exit code is then 1."
    },
    footer = "handoff import cib.xml --output cluster.yaml")
public final class ImportCommand implements Callable<Integer> {

  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description = "The configuration, or - for standard input.")
  private Path file = Path.of("");

  @Parameters(
      index = "1..*",
      paramLabel = "MORE",
      description =
          "Additional files: the keepalived.conf of each other node, and any scripts that"
              + " are in other directories.")
  private List<Path> additionalFiles = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Write the spec to this new file. Default: standard output.")
  private @Nullable Path output;

  @Option(
      names = "--cloud",
      paramLabel = "aws|oci",
      description =
          "The cloud to write placeholder IDs for. Default: the cloud that the imported"
              + " resource agents use, or else aws.")
  private @Nullable TargetCloud cloud;

  @Spec private CommandSpec command = CommandSpec.create();

  @Override
  public Integer call() throws IOException {
    String specName = output == null ? "spec" : output.toString();
    ImportResult result =
        new Importer(file.toString(), specName, cloud)
            .read(file, additionalFiles.toArray(Path[]::new));
    PrintWriter err = command.commandLine().getErr();
    return switch (result) {
      case Refused refused -> {
        err.println(refused.reason());
        yield ExitCode.BAD_INPUT;
      }
      case Imported imported -> {
        if (!tryWriteSpec(imported.spec(), err)) {
          yield ExitCode.BAD_INPUT;
        }
        imported.remarks().forEach(err::println);
        imported.warnings().forEach(err::println);
        imported.problems().forEach(err::println);
        yield imported.problems().isEmpty() && imported.complete()
            ? ExitCode.DONE
            : ExitCode.FAILED;
      }
    };
  }

  /**
   * Writes the spec to the output file or to standard output. Never overwrites an existing file,
   * because the operator may have edited it.
   *
   * @return false if the output file already exists
   */
  private boolean tryWriteSpec(String spec, PrintWriter err) throws IOException {
    if (output == null) {
      PrintWriter out = command.commandLine().getOut();
      out.print(spec);
      out.flush();
      return true;
    }
    try {
      Files.writeString(output, spec, StandardOpenOption.CREATE_NEW);
      return true;
    } catch (FileAlreadyExistsException e) {
      err.println(output + ": already exists; remove it, or choose another file");
      return false;
    }
  }
}

package dev.handoff.commands.init;

import dev.handoff.commands.account.CloudAccount;
import dev.handoff.commands.installation.NoCredentialsException;
import dev.handoff.commands.stack.SamConfig;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.ui.Artifacts;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Writes the files that put existing instances under Handoff's control. */
@Command(
    name = "init",
    description = {
      "Generate a spec and deployment files for existing instances.",
      "In a terminal, the command prompts for any setting that you do not give as an"
          + " option. It uses your credentials to look up instances and addresses, and changes"
          + " nothing in your cloud account.",
      "The command writes the spec (cluster.yaml), the Terraform or SAM files, and a"
          + " directory named vendor with the modules and the function. It then prints the"
          + " commands to run next.",
      "Existing files are overwritten only with --upgrade. The exit code is 1 if an"
          + " imported configuration could not be converted completely."
    },
    footer = {
      "handoff init --output web",
      "handoff init --cloud aws --address elastic-ip --node a,b --service haproxy",
      "handoff init --sam",
      "handoff init --cloud aws --from-pacemaker cib.xml",
      "handoff init --add-cluster api"
    })
public final class InitCommand implements Callable<Integer> {

  @Mixin private final InitOptions options = new InitOptions();
  @Spec private CommandSpec command = CommandSpec.create();

  private final CloudAccount.Opener accounts;
  private final Path home;
  private final Supplier<Optional<BufferedReader>> terminal;

  /** Uses the terminal of this process, and the modules under the property {@code handoff.home}. */
  public InitCommand(CloudAccount.Opener accounts) {
    this(accounts, Path.of(System.getProperty("handoff.home", "")), InitCommand::console);
  }

  /**
   * Creates the command.
   *
   * @param home the directory that contains {@code infra/terraform}
   * @param terminal supplies the user's input; empty if nobody can answer questions
   */
  public InitCommand(
      CloudAccount.Opener accounts, Path home, Supplier<Optional<BufferedReader>> terminal) {
    this.accounts = accounts;
    this.home = home.toAbsolutePath().normalize();
    this.terminal = terminal;
  }

  private static Optional<BufferedReader> console() {
    return Optional.ofNullable(System.console())
        .filter(Console::isTerminal)
        .map(console -> new BufferedReader(console.reader()));
  }

  @Override
  public Integer call() throws InvalidInputException, IOException {
    Prompter prompter = new Prompter(terminal.get().orElse(null), command.commandLine().getOut());
    if (!options.addedCluster.isEmpty()) {
      ExistingProject project = ExistingProject.toAdd(options.addedCluster, options.output);
      options.takeFrom(project);
      options.check(project.cloud());
      return withLookup(
          project.cloud(), prompter, project.variable("name"), ids -> add(project, prompter, ids));
    }
    if (options.upgrade) {
      return upgrade();
    }
    new ProjectFiles(options.output).checkUnused();
    CloudName cloud =
        prompter.get(
            "--cloud",
            options.sam && options.cloud.isEmpty() ? "aws" : options.cloud,
            "Which cloud, aws or oci?",
            InitCommand::cloud);
    options.check(cloud);
    new VendorFolder(home, options.output).checkSources(cloud);
    return withLookup(cloud, prompter, "", ids -> run(cloud, prompter, ids));
  }

  /** Writes files, and returns the exit code. */
  private interface Writing {
    int with(IdLookup lookup) throws InvalidInputException, IOException;
  }

  /** Opens the account. {@code installation} is the name of the one that exists, or empty. */
  private int withLookup(CloudName cloud, Prompter prompter, String installation, Writing writing)
      throws InvalidInputException, IOException {
    if (options.offline) {
      return writing.with(new OfflineLookup(cloud, options.sam));
    }
    String compartment = cloud == CloudName.oci ? compartment(prompter) : "";
    try (CloudAccount account =
        accounts.open(cloud, options.region.isEmpty() ? null : options.region, compartment)) {
      return writing.with(new AccountLookup(cloud, account, prompter, installation));
    } catch (NoCredentialsException e) {
      throw new IOException(e.getMessage() + "; or use --offline to write placeholders", e);
    } catch (IOException e) {
      throw new IOException(
          "cannot read the account: "
              + e.getMessage()
              + "\nCheck your credentials and region, or use --offline to write placeholders.",
          e);
    }
  }

  private int upgrade() throws InvalidInputException, IOException {
    List<String> missing = new VendorFolder(home, options.output).upgrade();
    String next =
        SamConfig.isIn(options.output)
            ? "Run 'sam deploy' here, and then 'handoff enroll'."
            : """
            Run 'terraform apply' here, and then in the directory of each cluster:
              handoff enroll
              handoff enroll --launch-template   # only for a cluster with pools\
            """;
    String message =
        missing.isEmpty()
            ? "vendor/ now has Handoff %s. %s".formatted(Artifacts.version(), next)
            : String.join("\n", missing);
    command.commandLine().getOut().append(message + "\n").flush();
    return missing.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
  }

  private Draft draft(CloudName cloud, Prompter prompter, IdLookup lookup)
      throws InvalidInputException, IOException {
    return options.pacemaker == null
        ? new NewSpec(cloud, options, prompter, lookup).draft()
        : new ImportedSpec(options, lookup).draft(cloud, options.pacemaker);
  }

  private int add(ExistingProject project, Prompter prompter, IdLookup lookup)
      throws InvalidInputException, IOException {
    CloudName cloud = project.cloud();
    Draft draft = draft(cloud, prompter, lookup);
    List<String> notes = new ArrayList<>(draft.notes());
    notes.addAll(lookup.check(draft.spec()));
    List<String> endpointTables = lookup.tablesWithoutStore(draft.spec());

    new ProjectFiles(project.folderOf(options.cluster))
        .write(Map.of(ProjectFiles.SPEC, draft.text()));
    notes.addAll(project.addEndpointTables(endpointTables));
    if (cloud == CloudName.oci) {
      notes.addAll(project.missingCompartments(lookup.variables(draft.spec())));
    }
    notes.addAll(toFinish(cloud, draft, lookup));
    List<List<String>> missing = new ArrayList<>();
    for (List<String> line : Draft.commandsOf(draft.spec())) {
      if (!project.variables().contains(TerraformFiles.list(line))) {
        missing.add(line);
      }
    }
    if (!missing.isEmpty()) {
      notes.add(
          "Allow the commands of this cluster in terraform.tfvars. If that has such a list already, add these lines to it:\n"
              + TerraformFiles.allowing(missing).indent(4).stripTrailing());
    }
    notes.addAll(new TerraformFiles(cloud).notes(project.settings(), endpointTables));
    command
        .commandLine()
        .getOut()
        .append(NextSteps.ofAdded(options.output, cloud, draft.spec(), notes))
        .flush();
    return draft.complete() ? ExitCode.DONE : ExitCode.FAILED;
  }

  /**
   * Adds the packages for a pool, and returns what the user must still do about the spec and its
   * nodes.
   */
  private List<String> toFinish(CloudName cloud, Draft draft, IdLookup lookup) throws IOException {
    List<String> notes = new ArrayList<>();
    for (PoolSpec pool : draft.spec().pools()) {
      notes.addAll(new VendorFolder(home, options.output).addBeacons(lookup.machines(pool)));
    }
    if (draft.text().contains(IdLookup.PLACEHOLDER)) {
      notes.add(
          "Replace each FILL-IN in cluster.yaml. 'handoff validate cluster.yaml' lists them.");
    }
    if (NatGateway.isIn(draft.spec())) {
      notes.addAll(NatGateway.notes(cloud, draft.spec(), lookup));
    }
    return notes;
  }

  private int run(CloudName cloud, Prompter prompter, IdLookup lookup)
      throws InvalidInputException, IOException {
    Draft draft = draft(cloud, prompter, lookup);
    List<String> notes = new ArrayList<>(draft.notes());
    notes.addAll(lookup.check(draft.spec()));
    List<String> emails =
        prompter.get(
            "--email",
            String.join(",", options.emails),
            "Which e-mail addresses get alerts? [none]",
            InitCommand::emails);
    Map<String, String> known =
        new HashMap<>(
            Map.of(
                "region",
                options.region,
                "compartment_id",
                options.compartment,
                "image",
                cloud == CloudName.oci ? image(prompter) : ""));
    known.putAll(lookup.variables(draft.spec()));
    List<String> endpointTables = lookup.tablesWithoutStore(draft.spec());

    if (options.sam) {
      return writeSam(
          draft, new SamFiles(draft.spec(), emails, known, endpointTables), lookup, notes);
    }
    TerraformFiles terraform = new TerraformFiles(cloud);
    ProjectFiles files = new ProjectFiles(options.output);
    String variables = terraform.variables(draft.spec(), emails, known, endpointTables);
    Map<String, String> texts = new HashMap<>();
    texts.put(ProjectFiles.SPEC, draft.text());
    texts.put(ProjectFiles.MAIN, terraform.configuration());
    texts.put(ProjectFiles.VARIABLES, variables);
    String bucket = cloud == CloudName.aws ? stateBucket(prompter) : "";
    if (bucket.isEmpty()) {
      notes.add(
          "Terraform's state stays on this machine, so a colleague's 'terraform apply' fails, and only you can upgrade or remove the installation. To share it, add a file with a 'backend' block.");
    } else {
      texts.put(ProjectFiles.BACKEND, TerraformFiles.backend(bucket, variables));
    }
    files.write(texts);
    files.writeGitignore();
    notes.addAll(new VendorFolder(home, options.output).write(cloud));

    notes.addAll(toFinish(cloud, draft, lookup));
    notes.addAll(terraform.notes(known, endpointTables));
    if (emails.isEmpty()) {
      notes.add("Nobody gets alerts until you set 'emails' in terraform.tfvars.");
    }
    command
        .commandLine()
        .getOut()
        .append(NextSteps.of(options.output, cloud, draft.spec(), notes))
        .flush();
    return draft.complete() ? ExitCode.DONE : ExitCode.FAILED;
  }

  private int writeSam(Draft draft, SamFiles sam, IdLookup lookup, List<String> notes)
      throws InvalidInputException, IOException {
    Map<String, String> texts = new HashMap<>(sam.texts());
    texts.put(ProjectFiles.SPEC, draft.text());
    new ProjectFiles(options.output).write(texts);
    notes.addAll(new VendorFolder(home, options.output).write(CloudName.aws));
    notes.addAll(toFinish(CloudName.aws, draft, lookup));
    notes.addAll(NextSteps.changesOnAws(sam.endpointTables()));
    notes.addAll(sam.notes());
    command
        .commandLine()
        .getOut()
        .append(NextSteps.ofStack(options.output, draft.spec(), notes))
        .flush();
    return draft.complete() ? ExitCode.DONE : ExitCode.FAILED;
  }

  private String stateBucket(Prompter prompter) throws InvalidInputException, IOException {
    return prompter.get(
        "--state-bucket",
        options.stateBucket,
        "Which S3 bucket in the nodes' region keeps Terraform's state? Without one, colleagues cannot run Terraform for this installation. [none]",
        text ->
            text.isEmpty() || text.equals("none")
                ? ""
                : Prompter.require(
                    text,
                    text.matches("[a-z0-9][a-z0-9.-]{2,62}"),
                    "the name of a bucket, or none"));
  }

  private String compartment(Prompter prompter) throws InvalidInputException, IOException {
    return prompter.get(
        "--compartment",
        options.compartment,
        "What is the OCID of the compartment with the instances?",
        text ->
            Prompter.require(
                text,
                text.matches("ocid1\\.(compartment|tenancy)\\..+"),
                "an OCID that starts with 'ocid1.compartment.', or the tenancy's for the root compartment"));
  }

  private String image(Prompter prompter) throws InvalidInputException, IOException {
    return prompter.get(
        "--image",
        options.image,
        "To where did you push the function's image? For example fra.ocir.io/NAMESPACE/handoff:1.0. [later]",
        text -> Prompter.require(text, text.matches("(\\S+/\\S+:\\S+)?"), "an image with its tag"));
  }

  private static CloudName cloud(String text) throws InvalidInputException {
    Prompter.require(text, text.matches("(?i)aws|oci"), "aws or oci");
    return CloudName.valueOf(text.toLowerCase(Locale.ROOT));
  }

  private static List<String> emails(String text) throws InvalidInputException {
    List<String> emails = text.equals("none") ? List.of() : Prompter.words(text);
    for (String email : emails) {
      Prompter.require(email, email.matches("[^@]+@[^@]+"), "an e-mail address");
    }
    return emails;
  }
}

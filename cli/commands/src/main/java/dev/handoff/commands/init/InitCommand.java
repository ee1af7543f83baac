package dev.handoff.commands.init;

import dev.handoff.commands.account.CloudAccount;
import dev.handoff.commands.installation.NoCredentialsException;
import dev.handoff.commands.stack.SamConfig;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.ui.Artifacts;
import dev.handoff.ui.CloudName;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.operator.Placeholders;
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
import picocli.CommandLine.Model.OptionSpec;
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

  /**
   * Creates a command that prompts on this process's terminal, and copies the Terraform modules
   * from the directory in the system property {@code handoff.home}.
   */
  public InitCommand(CloudAccount.Opener accounts) {
    this(accounts, Path.of(System.getProperty("handoff.home", "")), InitCommand::openConsoleReader);
  }

  /**
   * Creates the command.
   *
   * @param home the directory that contains {@code infra/terraform}
   * @param terminal supplies the user's input, or an empty result if the command is not interactive
   */
  public InitCommand(
      CloudAccount.Opener accounts, Path home, Supplier<Optional<BufferedReader>> terminal) {
    this.accounts = accounts;
    this.home = home.toAbsolutePath().normalize();
    this.terminal = terminal;
  }

  private static Optional<BufferedReader> openConsoleReader() {
    return Optional.ofNullable(System.console())
        .filter(Console::isTerminal)
        .map(console -> new BufferedReader(console.reader()));
  }

  @Override
  public Integer call() throws InvalidInputException, IOException {
    if (options.upgrade) {
      return upgradeVendorFolder();
    }
    Prompter prompter = new Prompter(terminal.get().orElse(null), command.commandLine().getOut());
    if (!options.addedCluster.isEmpty()) {
      ExistingProject project =
          ExistingProject.openToAddCluster(options.addedCluster, options.output);
      options.inheritSettingsFrom(project);
      options.requireValidFor(project.cloud());
      return runWithLookup(
          project.cloud(),
          prompter,
          project.variable("name"),
          lookup -> addCluster(project, prompter, lookup));
    }
    new ProjectFiles(options.output).requireUnusedDirectory();
    CloudName cloud =
        prompter.getOrAsk(
            "--cloud",
            options.sam && options.cloud.isEmpty() ? "aws" : options.cloud,
            "Which cloud, aws or oci?",
            InitCommand::parseCloudName);
    options.requireValidFor(cloud);
    new VendorFolder(home, options.output).requireSourceModules(cloud);
    return runWithLookup(cloud, prompter, "", lookup -> createProject(cloud, prompter, lookup));
  }

  /** An action that writes the project's files and returns the command's exit code. */
  private interface ProjectWriter {
    int writeFiles(IdLookup lookup) throws InvalidInputException, IOException;
  }

  /**
   * Runs the writer with a lookup in the cloud account, or with an offline lookup if {@code
   * --offline} is given, and returns the exit code.
   *
   * @param installation the name of the existing installation, or an empty string for a new
   *     installation
   */
  private int runWithLookup(
      CloudName cloud, Prompter prompter, String installation, ProjectWriter writer)
      throws InvalidInputException, IOException {
    if (options.offline) {
      return writer.writeFiles(new OfflineLookup(cloud, options.sam));
    }
    String compartment = cloud == CloudName.oci ? askForCompartment(prompter) : "";
    try (CloudAccount account =
        accounts.open(cloud, options.region.isEmpty() ? null : options.region, compartment)) {
      return writer.writeFiles(new AccountLookup(cloud, account, prompter, installation));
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

  private int upgradeVendorFolder() throws InvalidInputException, IOException {
    rejectOptionsThatAnUpgradeIgnores();
    List<String> missing = new VendorFolder(home, options.output).withLinksFollowed().upgrade();
    String next =
        SamConfig.existsIn(options.output)
            ? "Run 'sam deploy' here, and then 'handoff enroll'."
            : """
            Run 'terraform apply' here, and then in the directory of each cluster:
              handoff enroll
              handoff enroll --launch-template   # only for a cluster with pools\
            """;
    String message =
        missing.isEmpty()
            ? "vendor/ now has Handoff %s. %s".formatted(Artifacts.version(), next)
            : String.join("\n", missing) + "\nvendor/ was not changed.";
    command.commandLine().getOut().append(message + "\n").flush();
    return missing.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
  }

  private void rejectOptionsThatAnUpgradeIgnores() throws InvalidInputException {
    List<String> ignored =
        command.commandLine().getParseResult().matchedOptionsSet().stream()
            .filter(option -> !option.inherited())
            .map(OptionSpec::longestName)
            .filter(name -> !List.of("--upgrade", "--output", "--offline").contains(name))
            .toList();
    if (!ignored.isEmpty()) {
      throw new InvalidInputException(
          "--upgrade replaces only vendor/, and changes no setting; remove %s. To change a setting, edit cluster.yaml or %s."
              .formatted(
                  String.join(", ", ignored),
                  SamConfig.existsIn(options.output) ? SamConfig.FILE : ProjectFiles.VARIABLES));
    }
  }

  private Draft createSpecDraft(
      CloudName cloud, Prompter prompter, IdLookup lookup, boolean addedCluster)
      throws InvalidInputException, IOException {
    String schemaComment = VendorFolder.schemaComment(addedCluster);
    return options.pacemaker == null
        ? new NewSpec(cloud, options, prompter, lookup).createDraft(schemaComment)
        : new ImportedSpec(options, lookup).importDraft(cloud, options.pacemaker, schemaComment);
  }

  private int addCluster(ExistingProject project, Prompter prompter, IdLookup lookup)
      throws InvalidInputException, IOException {
    CloudName cloud = project.cloud();
    Draft draft = createSpecDraft(cloud, prompter, lookup, true);
    project.clusters().requireNothingShared(draft.spec(), lookup);
    List<String> notes = new ArrayList<>(draft.notes());
    notes.addAll(lookup.checkSpec(draft.spec()));
    List<String> endpointTables = lookup.routeTablesNeedingEndpoint(draft.spec());

    new ProjectFiles(project.clusterDirectory(options.cluster))
        .write(Map.of(ProjectFiles.SPEC, draft.text()));
    notes.addAll(project.addEndpointTables(endpointTables));
    if (cloud == CloudName.oci) {
      notes.addAll(project.describeMissingCompartments(lookup.terraformVariables(draft.spec())));
    }
    notes.addAll(copyPackagesAndCollectNotes(cloud, draft, lookup));
    List<List<String>> commandsNotAllowed = new ArrayList<>();
    for (List<String> line : Draft.commandsToAllow(draft.spec())) {
      if (!project.tfvarsText().contains(TerraformFiles.toHclList(line))) {
        commandsNotAllowed.add(line);
      }
    }
    if (!commandsNotAllowed.isEmpty()) {
      notes.add(
          "Allow the commands of this cluster in terraform.tfvars. If that has such a list already, add these lines to it:\n"
              + TerraformFiles.renderAllowedCommands(commandsNotAllowed).indent(4).stripTrailing());
    }
    notes.addAll(new TerraformFiles(cloud).notes(project.stringVariables(), endpointTables));
    command
        .commandLine()
        .getOut()
        .append(NextSteps.forAddedCluster(options.output, cloud, draft.spec(), notes))
        .flush();
    return draft.complete() ? ExitCode.DONE : ExitCode.FAILED;
  }

  /**
   * Copies the beacon packages into the project if the spec has a pool. Returns notes on the
   * remaining manual steps, such as replacing placeholders or setting up NAT on the nodes.
   */
  private List<String> copyPackagesAndCollectNotes(CloudName cloud, Draft draft, IdLookup lookup)
      throws IOException {
    List<String> notes = new ArrayList<>();
    for (PoolSpec pool : draft.spec().pools()) {
      notes.addAll(
          new VendorFolder(home, options.output)
              .addBeaconPackages(lookup.memberArchitectures(pool)));
    }
    if (draft.text().contains(Placeholders.FILL_IN)) {
      notes.add(
          "Replace each FILL-IN in cluster.yaml. 'handoff validate cluster.yaml' lists them.");
    }
    if (NatGateway.isUsedIn(draft.spec())) {
      notes.addAll(NatGateway.setupNotes(cloud, draft.spec(), lookup));
    }
    return notes;
  }

  private int createProject(CloudName cloud, Prompter prompter, IdLookup lookup)
      throws InvalidInputException, IOException {
    Draft draft = createSpecDraft(cloud, prompter, lookup, false);
    List<String> notes = new ArrayList<>(draft.notes());
    notes.addAll(lookup.checkSpec(draft.spec()));
    List<String> emails =
        prompter.getOrAsk(
            "--email",
            String.join(",", options.emails),
            "Which e-mail addresses get alerts? [none]",
            InitCommand::parseEmails);
    Map<String, String> knownVariables =
        new HashMap<>(
            Map.of(
                "region",
                options.region,
                "compartment_id",
                options.compartment,
                "image",
                cloud == CloudName.oci ? askForFunctionImage(prompter) : ""));
    knownVariables.putAll(lookup.terraformVariables(draft.spec()));
    List<String> endpointTables = lookup.routeTablesNeedingEndpoint(draft.spec());

    if (options.sam) {
      return writeSamProject(
          draft, new SamFiles(draft.spec(), emails, knownVariables, endpointTables), lookup, notes);
    }
    TerraformFiles terraform = new TerraformFiles(cloud);
    ProjectFiles files = new ProjectFiles(options.output);
    String variables = terraform.renderTfvars(draft.spec(), emails, knownVariables, endpointTables);
    Map<String, String> texts = new HashMap<>();
    texts.put(ProjectFiles.SPEC, draft.text());
    texts.put(ProjectFiles.MAIN, terraform.renderMainTf());
    texts.put(ProjectFiles.VARIABLES, variables);
    String bucket = cloud == CloudName.aws ? askForStateBucket(prompter) : "";
    if (bucket.isEmpty()) {
      notes.add(
          "Terraform's state stays on this machine, so a colleague's 'terraform apply' fails, and only you can upgrade or remove the installation. To share it, add a file with a 'backend' block.");
    } else {
      texts.put(ProjectFiles.BACKEND, TerraformFiles.renderBackendTf(bucket, variables));
    }
    files.write(texts);
    notes.addAll(files.extendGitignore());
    notes.addAll(new VendorFolder(home, options.output).copyFiles(cloud));

    notes.addAll(copyPackagesAndCollectNotes(cloud, draft, lookup));
    notes.addAll(terraform.notes(knownVariables, endpointTables));
    if (emails.isEmpty()) {
      notes.add("Nobody gets alerts until you set 'emails' in terraform.tfvars.");
    }
    command
        .commandLine()
        .getOut()
        .append(NextSteps.forTerraformProject(options.output, cloud, draft.spec(), notes))
        .flush();
    return draft.complete() ? ExitCode.DONE : ExitCode.FAILED;
  }

  private int writeSamProject(Draft draft, SamFiles sam, IdLookup lookup, List<String> notes)
      throws InvalidInputException, IOException {
    Map<String, String> texts = new HashMap<>(sam.renderFiles());
    texts.put(ProjectFiles.SPEC, draft.text());
    new ProjectFiles(options.output).write(texts);
    notes.addAll(new VendorFolder(home, options.output).copyFiles(CloudName.aws));
    notes.addAll(copyPackagesAndCollectNotes(CloudName.aws, draft, lookup));
    notes.addAll(NextSteps.describeChangesOnAws(sam.endpointTables()));
    notes.addAll(sam.describeMissingSettings());
    command
        .commandLine()
        .getOut()
        .append(NextSteps.forSamProject(options.output, draft.spec(), notes))
        .flush();
    return draft.complete() ? ExitCode.DONE : ExitCode.FAILED;
  }

  private String askForStateBucket(Prompter prompter) throws InvalidInputException, IOException {
    return prompter.getOrAsk(
        "--state-bucket",
        options.stateBucket,
        "Which S3 bucket in the nodes' region keeps Terraform's state? Without one, colleagues cannot run Terraform for this installation. [none]",
        text ->
            text.isEmpty() || text.equals("none")
                ? ""
                : Prompter.requireValid(
                    text,
                    text.matches("[a-z0-9][a-z0-9.-]{2,62}"),
                    "the name of a bucket, or none"));
  }

  private String askForCompartment(Prompter prompter) throws InvalidInputException, IOException {
    return prompter.getOrAsk(
        "--compartment",
        options.compartment,
        "What is the OCID of the compartment with the instances?",
        text ->
            Prompter.requireValid(
                text,
                text.matches("ocid1\\.(compartment|tenancy)\\..+"),
                "an OCID that starts with 'ocid1.compartment.', or the tenancy's for the root compartment"));
  }

  private String askForFunctionImage(Prompter prompter) throws InvalidInputException, IOException {
    return prompter.getOrAsk(
        "--image",
        options.image,
        "To where did you push the function's image? For example fra.ocir.io/NAMESPACE/handoff:1.0. [later]",
        text ->
            Prompter.requireValid(
                text, text.matches("(\\S+/\\S+:\\S+)?"), "an image with its tag"));
  }

  private static CloudName parseCloudName(String text) throws InvalidInputException {
    Prompter.requireValid(text, text.matches("(?i)aws|oci"), "aws or oci");
    return CloudName.valueOf(text.toLowerCase(Locale.ROOT));
  }

  private static List<String> parseEmails(String text) throws InvalidInputException {
    List<String> emails = text.equals("none") ? List.of() : Prompter.splitWords(text);
    for (String email : emails) {
      Prompter.requireValid(email, email.matches("[^@]+@[^@]+"), "an e-mail address");
    }
    return emails;
  }
}

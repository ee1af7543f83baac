package dev.handoff.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.handoff.installation.Policies;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The parts of the manual that slow tests read. Each names its page and heading here, and not in
 * the test, so that {@link ExcerptTest} notices at the default level when an edit has moved one.
 */
@SuppressWarnings("ImmutableEnumChecker") // No reader has any state.
public enum Excerpt {
  INIT_COMMAND("handbook/init.md", "## Generate the configuration", promptedCommands()),
  INIT_NEXT_COMMANDS("handbook/init.md", "## Run the commands", block("sh")),
  SAM_COMMANDS("get-started/sam.md", "## Run four commands", block("sh", "handoff init")),

  OCI_RIGHTS("get-started/oci.md", "## 1. Check your rights and your network", block("text")),
  OCI_COMMANDS("get-started/oci.md", "## 3. Run `init` and its commands", block("sh")),
  OCI_FAILOVER("get-started/oci.md", "## 4. Watch a failover", block("sh")),

  POOL_INIT("guides/auto-scaling.md", "## Write the files", block("sh", "handoff init")),
  POOL_NEXT_COMMANDS("guides/auto-scaling.md", "## Run the commands", block("sh")),
  POOL_REFRESH("guides/auto-scaling.md", "## Replace the members", block("sh")),
  POOL_REMOVAL("guides/auto-scaling.md", "## Remove Handoff", block("sh")),

  ADD_ADDRESS("guides/add-address.md", "## Add it", steps()),
  SPEC_WITH_A_ROUTE(
      "guides/add-address.md",
      "## Add a route or a secondary private IP",
      block("yaml", "type: route")),
  ADD_NODE("guides/replace-node.md", "## Add the new node", steps()),
  REMOVE_NODE("guides/replace-node.md", "## Remove the old node", steps()),
  UPGRADE_WITH_SAM("guides/upgrade.md", "### With SAM", steps()),
  UPGRADE_WITH_TERRAFORM("guides/upgrade.md", "### On AWS", steps()),
  UPGRADE_BEACONS("guides/upgrade.md", "### With `handoff enroll`", steps()),
  ROLL_BACK_BEACONS("guides/upgrade.md", "### First, the command and the beacons", steps()),
  ROLL_BACK_WITH_TERRAFORM(
      "guides/upgrade.md", "### Then the function, with Terraform on AWS", steps()),
  STOP_MANAGING("guides/uninstall.md", "## 1. Stop managing the cluster", steps()),
  UNINSTALL_WITH_TERRAFORM("guides/uninstall.md", "### On AWS", steps()),
  UNINSTALL_WITH_SAM("guides/uninstall.md", "### With SAM", steps()),

  KEEPALIVED_CONVERT("guides/from-keepalived.md", "## 1. Convert and try", stepsWithInstructions()),
  KEEPALIVED_ALLOW_LIST(
      "guides/from-keepalived.md", "## 3. Prepare the nodes", block("yaml", "allow:")),
  KEEPALIVED_CHECK("guides/from-keepalived.md", "## 4. Check the nodes", stepsWithInstructions()),
  KEEPALIVED_SWITCH_OVER("guides/from-keepalived.md", "## 5. Switch over", stepsWithInstructions()),
  KEEPALIVED_ROLL_BACK(
      "guides/from-keepalived.md", "## Roll back to keepalived", stepsWithInstructions()),
  PACEMAKER_CONVERT("guides/from-pacemaker.md", "## 1. Convert and try", stepsWithInstructions()),
  PACEMAKER_ALLOW_LIST(
      "guides/from-pacemaker.md", "## 3. Prepare the nodes", block("yaml", "allow:")),
  PACEMAKER_CHECK("guides/from-pacemaker.md", "## 4. Check the nodes", stepsWithInstructions()),
  PACEMAKER_DELETE_SOURCE(
      "guides/from-pacemaker.md", "## If you use IPsrcaddr", stepsWithInstructions()),
  PACEMAKER_SWITCH_OVER("guides/from-pacemaker.md", "## 5. Switch over", stepsWithInstructions()),
  PACEMAKER_ROLL_BACK(
      "guides/from-pacemaker.md", "## Roll back to Pacemaker", stepsWithInstructions()),

  TAKEOVER_POWER_OFF(
      "guides/manual-takeover.md", "## 1. Power off the old owner", block("sh", "aws ")),
  TAKEOVER_STOP_BEACON(
      "guides/manual-takeover.md", "## 2. Stop the remaining beacons", block("sh", "sudo")),
  TAKEOVER_ADDRESSES(
      "guides/manual-takeover.md", "## 3. Reassign the addresses", block("sh", "aws ")),
  TAKEOVER_START_SERVICES(
      "guides/manual-takeover.md", "## 4. Start the services", block("sh", "sudo")),
  TAKEOVER_START_BEACON(
      "guides/manual-takeover.md", "## 5. Return control to Handoff", block("sh", "sudo")),
  TAKEOVER_POWER_ON(
      "guides/manual-takeover.md", "## 6. Power on the old owner", block("sh", "aws ")),
  ANSIBLE_PLAY("guides/ansible.md", "# Set nodes up with Ansible", block("yaml ansible")),
  GITHUB_WORKFLOW("guides/pipeline.md", "## A GitHub workflow", block("yaml github")),
  VERIFY_A_RELEASE("../SECURITY.md", "## Verify what you install", block("sh")),

  CPU_WEIGHT_ON("reference/beacon.md", "### Its share of the CPU", block("sh", "CPUWeight=100")),
  CPU_WEIGHT_OFF("reference/beacon.md", "### Its share of the CPU", block("sh", "CPUWeight=''")),

  RUNNING_REDIS("recipes/redis.md", "## If it runs already", block("sh", "handoff init")),
  RUNNING_WIREGUARD("recipes/wireguard.md", "## If it runs already", block("sh", "handoff init")),
  HAPROXY_BACKUP_CHECK("recipes/haproxy.md", Excerpt.HAPROXY_OPTIONS, block("text")),
  HAPROXY_DIGEST_SCRIPT("recipes/haproxy.md", Excerpt.HAPROXY_OPTIONS, block("sh")),
  HAPROXY_DIGEST_PROBE("recipes/haproxy.md", Excerpt.HAPROXY_OPTIONS, block("yaml")),
  NAT_MIGRATION_ROUTE("recipes/nat.md", "### Prepare the nodes and the spec", block("yaml")),
  NAT_MIGRATION("recipes/nat.md", "### Move the traffic", steps()),
  NAT_WAY_BACK("recipes/nat.md", "### Go back to the managed gateway", steps()),
  NAT_BESIDE_UFW("recipes/nat.md", "## Another firewall on the node", paragraph("# ufw")),
  NAT_BESIDE_DOCKER("recipes/nat.md", "## Another firewall on the node", paragraph("# Docker")),
  NAT_BESIDE_FIREWALLD(
      "recipes/nat.md", "## Another firewall on the node", paragraph("# firewalld")),

  PAGER_ALARMS("handbook/notifications.md", "## Page from a CloudWatch alarm", block("sh")),
  AWS_ALARMS("reference/alerts.md", "### On AWS", rows()),
  OCI_ALARMS("reference/alerts.md", "### On Oracle Cloud", rows()),
  UNUSED_AWS_GRANTS("reference/permissions.md", "### Permissions that no test asks for", rows()),
  UNUSED_OCI_GRANTS(
      "reference/permissions.md", "### Granted, although no request of the tests needs it", rows());

  private static final String HAPROXY_OPTIONS = "## Notice a broken or different configuration";

  /** Takes the excerpt from the lines of its section, and fails or returns none if it cannot. */
  private interface Reader {
    List<String> read(List<String> section);
  }

  private final String page;
  private final String heading;
  private final Reader reader;

  Excerpt(String page, String heading, Reader reader) {
    this.page = page;
    this.heading = heading;
    this.reader = reader;
  }

  /**
   * Returns the lines of this excerpt.
   *
   * @throws AssertionError if the page lacks the heading, or the section lacks the excerpt
   */
  public List<String> lines() throws IOException {
    List<String> lines = reader.read(section());
    assertFalse(
        lines.isEmpty(),
        "Excerpt.%s is missing or ambiguous below '%s' in docs/%s".formatted(this, heading, page));
    return lines;
  }

  /** Returns the {@link #lines}, each with its line break. */
  public String text() throws IOException {
    return String.join("\n", lines()) + "\n";
  }

  /**
   * Returns what this excerpt's page shows as the output of a command, in a block that begins with
   * {@code $ COMMAND}.
   *
   * @param command may end in a comment
   * @throws AssertionError if the page has no such block
   */
  public List<String> outputOf(String command) throws IOException {
    String prompt = "$ " + command.replaceFirst(" +#.*", "");
    List<String> shown =
        page().stream()
            .dropWhile(line -> !line.equals(prompt))
            .skip(1)
            .takeWhile(line -> !line.equals("```"))
            .filter(line -> !line.isEmpty() && !line.equals("..."))
            .toList();
    assertFalse(shown.isEmpty(), "docs/" + page + " does not show the output of " + prompt);
    return shown;
  }

  private List<String> page() throws IOException {
    return Files.readAllLines(Policies.root().resolve("docs").resolve(page));
  }

  /** Returns the lines up to the next heading. A comment in a code block is no heading. */
  private List<String> section() throws IOException {
    List<String> lines = page();
    assertEquals(
        1,
        lines.stream().filter(heading::equals).count(),
        "Excerpt.%s needs the heading '%s' once in docs/%s".formatted(this, heading, page));
    List<String> section = new ArrayList<>();
    boolean inCode = false;
    for (String line : lines.subList(lines.indexOf(heading) + 1, lines.size())) {
      if (!inCode && line.startsWith("#")) {
        break;
      }
      inCode ^= line.startsWith("```");
      section.add(line);
    }
    return section;
  }

  private static Reader block(String language) {
    return block(language, "");
  }

  /** Reads the section's only code block that has this language and contains this text. */
  private static Reader block(String language, String part) {
    return section -> {
      List<String> blocks =
          blocks(section, "", language).stream().filter(block -> block.contains(part)).toList();
      return blocks.size() == 1 ? blocks.getFirst().lines().toList() : List.of();
    };
  }

  /** Reads the commands that a transcript shows after the prompt {@code $}. */
  private static Reader promptedCommands() {
    return section ->
        section.stream().filter(line -> line.startsWith("$ ")).map(l -> l.substring(2)).toList();
  }

  /** Reads the commands of all numbered steps. */
  private static Reader steps() {
    return section ->
        blocks(section, "    ", "sh").stream().flatMap(String::lines).map(String::strip).toList();
  }

  /**
   * Reads the first line of each numbered step, which says where it runs, and then its commands.
   */
  private static Reader stepsWithInstructions() {
    return section -> {
      List<String> commands = steps().read(section);
      return section.stream()
          .map(String::strip)
          .filter(line -> line.matches("\\d+\\. .*") || commands.contains(line))
          .toList();
    };
  }

  /** Reads a code block's commands from a comment to the next empty line. */
  private static Reader paragraph(String comment) {
    return section ->
        block("sh", comment).read(section).stream()
            .dropWhile(line -> !line.startsWith(comment))
            .takeWhile(line -> !line.isEmpty())
            .toList();
  }

  /** Reads the lines of a table, with its head. */
  private static Reader rows() {
    return section -> section.stream().filter(line -> line.startsWith("|")).toList();
  }

  private static List<String> blocks(List<String> section, String indent, String language) {
    return Pattern.compile("(?ms)^%1$s```%2$s\n(.*?)\n%1$s```$".formatted(indent, language))
        .matcher(String.join("\n", section))
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}

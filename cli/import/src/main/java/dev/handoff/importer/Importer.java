package dev.handoff.importer;

import dev.handoff.config.TextFiles;
import dev.handoff.importer.cib.ConfigurationReader;
import dev.handoff.importer.cib.XmlTree;
import dev.handoff.importer.crm.CrmReader;
import dev.handoff.importer.draft.ImportResult;
import dev.handoff.importer.draft.PastedText;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.draft.TargetCloud;
import dev.handoff.importer.keepalived.ConfReader;
import dev.handoff.importer.keepalived.KeepalivedImport;
import dev.handoff.importer.keepalived.NearbyFiles;
import dev.handoff.importer.keepalived.Source;
import dev.handoff.importer.model.Configuration;
import dev.handoff.importer.model.MalformedConfigurationException;
import dev.handoff.importer.pacemaker.PacemakerImport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * {@code handoff import}: converts a Pacemaker or keepalived configuration into a cluster spec. The
 * format (CIB XML, crm text or keepalived.conf) is detected from the content.
 *
 * <p>Values that only the operator knows become well-formed placeholders, on lines that end with
 * {@code # fill in: …}.
 */
public final class Importer {

  /**
   * Matches a line of a terminal transcript that starts with a prompt. Group 1 captures a statement
   * typed into crm's interactive shell, and group 2 a {@code pcs} or {@code crm} command typed into
   * a system shell.
   */
  private static final Pattern PROMPT =
      Pattern.compile(
          "(?m)^(?:crm\\([^)\\n]*+\\)\\w*+# *+(.*)"
              + "|(?:\\[[\\w.-]++@[^]\\n]++][#$]|[\\w.@-]++:[~/][^\\s#$]*+ ?[#$]|\\$)"
              + "(?: ++(?:sudo )?(?:((?:pcs|crm) .*)|.*))?$)");

  private static final Pattern SHOW_COMMAND =
      Pattern.compile(
          "(?m)^(?:sudo )?(?:pcs cluster cib|crm configure show|cibadmin (?:-Q|--query))"
              + "(?: [-|].*)? *$");

  /** Matches a {@code pcs} command, or a heading of the configuration that {@code pcs} prints. */
  private static final Pattern PCS_TEXT =
      Pattern.compile(
          "(?:sudo )?pcs |(?:Cluster (?:Name|Properties)|(?:Corosync|Pacemaker) Nodes|Resources?"
              + "|Group|Clone|Master|Bundle|Stonith Devices|\\w++ (?:Constraints|Defaults)):");

  /**
   * Matches a resource's line in status output, for example {@code vip (ocf::heartbeat:IPaddr2):
   * Started n1}.
   */
  private static final Pattern RESOURCE_STATUS =
      Pattern.compile("(?:\\* )?[\\w.-]++\\s++\\(\\w++:[^)]++\\):\\s");

  private final String file;
  private final String specName;
  private final @Nullable TargetCloud cloud;

  /**
   * Creates an importer for one configuration.
   *
   * @param file the name by which messages refer to the configuration file
   * @param specName the name by which messages refer to the generated spec
   * @param cloud the cloud to write placeholders for, or null to infer the cloud from the
   *     configuration
   */
  public Importer(String file, String specName, @Nullable TargetCloud cloud) {
    this.file = file;
    this.specName = specName;
    this.cloud = cloud;
  }

  /**
   * Reads a configuration file, and returns the converted spec or the reason why the import was
   * refused.
   *
   * @param additionalFiles the other nodes' configuration files and any scripts, which only a
   *     keepalived import accepts
   */
  public ImportResult read(Path path, Path... additionalFiles) {
    try {
      List<Source> sources = new ArrayList<>(List.of(loadSource(file, path)));
      for (Path other : additionalFiles) {
        sources.add(loadSource(other.toString(), other));
      }
      return convertSources(sources, new NearbyFiles(sources));
    } catch (MalformedConfigurationException e) {
      return new ImportResult.Refused(e.describe(file));
    }
  }

  private static Source loadSource(String name, Path path) throws MalformedConfigurationException {
    try {
      return new Source(
          name,
          path.toString().equals("-")
              ? TextFiles.read(System.in, TextFiles.MAX_BYTES)
              : TextFiles.read(path));
    } catch (IOException e) {
      throw new MalformedConfigurationException(name, 0, 0, TextFiles.describeFailure(e));
    }
  }

  private ImportResult convertSources(List<Source> sources, Source.Finder finder)
      throws MalformedConfigurationException {
    List<Source> keepalivedConfigs =
        sources.stream()
            .filter(source -> ConfReader.looksLikeKeepalivedConf(source.text()))
            .toList();
    if (!keepalivedConfigs.isEmpty()) {
      return new KeepalivedImport(new Remarks(file), finder)
          .convert(keepalivedConfigs, cloud, specName);
    }
    if (sources.size() > 1) {
      throw new MalformedConfigurationException(
          0, 0, "only keepalived has several files: give one Pacemaker configuration");
    }
    Remarks remarks = new Remarks(file);
    return PacemakerImport.convert(
        parsePacemakerConfiguration(sources.getFirst().text(), remarks), cloud, remarks, specName);
  }

  private Configuration parsePacemakerConfiguration(String toolOutput, Remarks remarks)
      throws MalformedConfigurationException {
    String text = stripPromptsAndMessages(toolOutput);
    List<String> lines = text.lines().map(String::strip).filter(l -> !l.isEmpty()).toList();
    if (lines.isEmpty()) {
      throw new MalformedConfigurationException(0, 0, "empty");
    }
    if (lines.getFirst().startsWith("<")) {
      PastedText.CIB.check(file, text, remarks);
      return ConfigurationReader.read(XmlTree.read(text), null);
    }
    for (String line : lines) {
      if (PCS_TEXT.matcher(line).lookingAt()) {
        throw cibNeededError(
            text,
            line,
            "the commands and the text output of pcs omit settings that decide the placement");
      } else if (CrmReader.isStatementKeyword(line.split("\\s", 2)[0])) {
        PastedText.CRM.check(file, text, remarks);
        return CrmReader.read(text, ConfigurationReader::readElement);
      } else if (RESOURCE_STATUS.matcher(line).lookingAt()) {
        throw cibNeededError(
            text, line, "this is the status of the resources, which lacks their settings");
      }
    }
    // A pasted character may be what hides the format.
    PastedText.CRM.check(file, text, remarks);
    throw new MalformedConfigurationException(
        1, 1, "neither a CIB in XML, nor a keepalived.conf, nor what 'crm configure show' prints");
  }

  /** Returns the error for a line that shows that the text does not determine the cluster. */
  private static MalformedConfigurationException cibNeededError(
      String text, String strippedLine, String reason) {
    List<String> lines = text.lines().toList();
    int index = lines.stream().map(String::strip).toList().indexOf(strippedLine);
    return new MalformedConfigurationException(
        index + 1,
        lines.get(index).indexOf(strippedLine) + 1,
        reason + ": run 'sudo pcs cluster cib > cib.xml' on a node, and import that file");
  }

  /**
   * Returns the text without colour codes, shell prompts and the log messages of Pacemaker's tools.
   * Line numbers are preserved.
   */
  private static String stripPromptsAndMessages(String text) {
    String plain =
        text.replaceAll("\\e\\[[0-9;]*m", "")
            .replaceAll("(?im)^(warning|info|error|debug|deprecation warning):.*", "");
    // Remove the prompts, but keep any pcs or crm command after a prompt, because the command may
    // be part of the configuration, or show which tool printed the text.
    String commands = PROMPT.matcher(plain).replaceAll("$1$2");
    return SHOW_COMMAND.matcher(commands).replaceAll("");
  }
}

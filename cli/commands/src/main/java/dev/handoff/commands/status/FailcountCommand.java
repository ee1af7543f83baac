package dev.handoff.commands.status;

import dev.handoff.commands.connection.TargetOptions;
import dev.handoff.commands.connection.TargetOptions.NoControllerException;
import dev.handoff.config.Suggestion;
import dev.handoff.ui.BaseCommand;
import dev.handoff.ui.ExitCode;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.status.ClusterView;
import dev.handoff.ui.status.ClusterView.GroupView;
import dev.handoff.ui.status.ClusterView.NodeView;
import dev.handoff.ui.status.ClusterView.ServiceView;
import dev.handoff.ui.status.FailcountText;
import dev.handoff.ui.text.JsonLine;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows how often services have failed. */
@Command(
    name = "failcount",
    description = {
      "Show how often each service failed on each node.",
      "The command also shows when the failures expire. 'handoff cleanup' resets the" + " counts."
    },
    footer = "handoff failcount web node-a")
public final class FailcountCommand extends BaseCommand {

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "GROUP|RESOURCE",
      description = "Show only this group or resource.")
  private @Nullable String target;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NODE",
      description = "Show only this node.")
  private @Nullable String node;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  @Mixin private final TargetOptions connection;

  public FailcountCommand(TargetOptions connection) {
    this.connection = connection;
  }

  @Override
  public Integer call()
      throws NoControllerException, ClusterClientException, InvalidInputException {
    ClusterView view;
    try (ClusterClient controller = connection.open()) {
      view = controller.status();
    }
    requireKnownTargetAndNode(view);
    List<ServiceView> services =
        view.groups().stream()
            .flatMap(
                group -> group.services().stream().filter(service -> matchesFilter(group, service)))
            .distinct()
            .toList();
    if (json) {
      services.forEach(s -> out().println(JsonLine.of("fail-count", view.at()).withMembersOf(s)));
    } else {
      FailcountText.renderLines(services).forEach(out()::println);
    }
    return ExitCode.DONE;
  }

  private void requireKnownTargetAndNode(ClusterView view) throws InvalidInputException {
    List<String> targets =
        view.groups().stream()
            .flatMap(group ->
                Stream.concat(
                    Stream.of(group.name()), group.services().stream().map(ServiceView::name)))
            .distinct()
            .toList();
    List<String> nodes = view.nodes().stream().map(NodeView::name).toList();
    if (target != null && !targets.contains(target)) {
      throw new InvalidInputException(
          "there is no group or service '"
              + target
              + "': "
              + Suggestion.describeAlternatives(target, targets));
    }
    if (node != null && !nodes.contains(node)) {
      throw new InvalidInputException(
          "there is no node '" + node + "': " + Suggestion.describeAlternatives(node, nodes));
    }
  }

  private boolean matchesFilter(GroupView group, ServiceView service) {
    return (target == null || target.equals(group.name()) || target.equals(service.name()))
        && (node == null || node.equals(service.node()));
  }
}

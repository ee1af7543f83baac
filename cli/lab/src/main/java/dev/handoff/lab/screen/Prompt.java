package dev.handoff.lab.screen;

import dev.handoff.controller.evaluation.Operator.Reply;
import dev.handoff.controller.port.JournalPage;
import dev.handoff.controller.port.JournalQuery;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.Alert;
import dev.handoff.events.JournalEntry;
import dev.handoff.events.OperatorCommand;
import dev.handoff.events.spec.Address;
import dev.handoff.events.text.TimeText;
import dev.handoff.lab.Lab;
import dev.handoff.lab.net.OutageLog;
import dev.handoff.lab.scenario.LabTarget;
import dev.handoff.lab.scenario.ScenarioStep;
import dev.handoff.lab.scenario.ScenarioTarget.ActionFailedException;
import dev.handoff.lab.screen.FaultCommandParser.InvalidCommandException;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.client.CheckedApply;
import dev.handoff.ui.client.ClusterClient;
import dev.handoff.ui.client.ClusterClientException;
import dev.handoff.ui.operator.OperatorLine;
import dev.handoff.ui.status.ExplanationText;
import dev.handoff.ui.status.JournalMessages;
import dev.handoff.ui.status.StatusText;
import dev.handoff.ui.text.Timestamps;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Runs the commands typed at the lab prompt. */
final class Prompt {

  private static final int HISTORY_ENTRIES = 20;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * How long to watch for a client outage after a fault. If no outage starts within this time,
   * nothing is reported.
   */
  private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(15);

  /** How long an address must respond without interruption before its outage is considered over. */
  private static final Duration MIN_STEADY_TIME = Duration.ofMillis(300);

  private final Lab lab;
  private final ClusterClient client;
  private final Consumer<String> out;
  private final AtomicLong faultCount = new AtomicLong();

  /**
   * Creates a prompt for one lab.
   *
   * @param out receives each line of a command's output
   */
  Prompt(Lab lab, ClusterClient client, Consumer<String> out) {
    this.client = client;
    this.lab = lab;
    this.out = out;
  }

  /** Runs a command that the user has typed. Returns false if the user quits. */
  boolean runCommand(String input) {
    // Strip a leading "handoff" or "operator:", so that the user can paste commands from messages,
    // which print them with these prefixes.
    String line = input.strip().replaceFirst("^(handoff|operator:)\\s+", "");
    List<String> words = List.of(line.strip().split("\\s+"));
    switch (words.getFirst()) {
      case "" -> {}
      case "quit", "exit", "q" -> {
        return false;
      }
      case "help", "?" -> LabHelp.helpLines(newFaultCommandParser()).forEach(out);
      case "status" ->
          lab.view()
              .map(StatusText::lines)
              .orElse(List.of("there is no cluster any more; 'apply FILE' recreates it"))
              .forEach(out);
      case "explain" ->
          lab.explain(words.size() < 2 ? "" : words.get(1))
              .map(ExplanationText::renderLines)
              .orElse(List.of("explain which group? 'status' lists them"))
              .forEach(out);
      case "mail" -> printLatestAlert();
      case "history" -> printHistory();
      default -> {
        if (FaultCommandParser.VERBS.contains(words.getFirst())) {
          runFaultCommand(words);
        } else {
          runOperatorCommand(line);
        }
      }
    }
    return true;
  }

  private void printLatestAlert() {
    List<Alert> alerts = lab.alerts();
    (alerts.isEmpty() ? "no mail has been sent yet" : alerts.getLast().text()).lines().forEach(out);
  }

  private void printHistory() {
    JournalPage page = lab.readJournal(JournalQuery.newest(HISTORY_ENTRIES));
    if (page.isCut()) {
      out.accept("older entries are left out; 'handoff history' in another terminal shows them");
    }
    page.entries().forEach(this::printJournalEntry);
  }

  private void printJournalEntry(JournalEntry entry) {
    out.accept(
        "%4d  %s  %s"
            .formatted(
                entry.number(), Timestamps.iso(entry.at()), JournalMessages.describe(entry)));
  }

  private FaultCommandParser newFaultCommandParser() {
    return new FaultCommandParser(lab.spec(), this::findOwner);
  }

  private Optional<String> findOwner(String group) {
    return lab.view().stream()
        .flatMap(view -> view.groups().stream())
        .filter(view -> view.name().equals(group))
        .flatMap(view -> Optional.ofNullable(view.owner()).stream())
        .findFirst();
  }

  private void runFaultCommand(List<String> words) {
    try {
      List<ScenarioStep.Action> actions = newFaultCommandParser().parseActions(words);
      for (ScenarioStep.Action action : actions) {
        if (action.isDisruptive()) {
          startOutageWatchers();
        }
        new LabTarget(lab).perform(action);
      }
      out.accept(
          "done: "
              + (actions.size() == 1
                  ? actions.getFirst().describe()
                  : "join " + words.get(1) + ": every cut is undone"));
    } catch (InvalidCommandException | ActionFailedException e) {
      out.accept(String.valueOf(e.getMessage()));
    }
  }

  private void runOperatorCommand(String line) {
    List<String> ownVerbs = new ArrayList<>(FaultCommandParser.VERBS);
    ownVerbs.addAll(List.of("status", "explain", "history", "mail", "help", "quit"));
    switch (OperatorLine.parse(line, ownVerbs)) {
      case OperatorLine.Result.ParseError error -> out.accept(error.message());
      case OperatorLine.Result.Parsed parsed when parsed.verb().readinessTimeout().isPresent() ->
          out.accept(
              "this prompt does not wait; leave out --wait, or run the command in another terminal");
      case OperatorLine.Result.Parsed parsed -> {
        try {
          OperatorCommand command = parsed.verb().command(Path.of(""));
          if (parsed.verb().isDryRun() && command instanceof OperatorCommand.Apply apply) {
            lab.preview(apply).describe().lines().forEach(out);
            return;
          }
          if (new ScenarioStep.Run(line, command).isDisruptive()) {
            startOutageWatchers();
          }
          if (command instanceof OperatorCommand.Apply apply) {
            new CheckedApply(client, new SystemTime(), out, out).run(apply);
          } else {
            out.accept(
                describeReply(lab.runOperatorCommand(command, System.getProperty("user.name"))));
          }
        } catch (InvalidInputException | ClusterClientException e) {
          out.accept(String.valueOf(e.getMessage()));
        }
      }
    }
  }

  private static String describeReply(Reply reply) {
    return switch (reply) {
      case Reply.Done done -> done.message();
      case Reply.Refused refused -> "refused: " + refused.why();
      case Reply.Unavailable error -> "not possible now: " + error.why();
    };
  }

  /**
   * Starts watching each address in the background, and prints the length of its outage once
   * clients are served again.
   */
  private void startOutageWatchers() {
    long faultNumber = faultCount.incrementAndGet();
    for (Address address : lab.spec().addresses().toList()) {
      lab.outageLog(address.name())
          .ifPresent(outageLog -> {
            outageLog.startMeasurement(System.nanoTime());
            Thread.ofVirtual()
                .start(() -> awaitAndReportOutage(address.name(), outageLog, faultNumber));
          });
    }
  }

  private void awaitAndReportOutage(String address, OutageLog outageLog, long faultNumber) {
    long startNanos = System.nanoTime();
    boolean sawOutage = false;
    while (faultCount.get() == faultNumber) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      long now = System.nanoTime();
      Duration steady = outageLog.steadyFor(now);
      sawOutage |= steady.isZero();
      if (sawOutage && steady.compareTo(MIN_STEADY_TIME) >= 0) {
        out.accept(
            "clients of "
                + address
                + " waited "
                + TimeText.formatDuration(outageLog.largestGap(now))
                + " at most");
        return;
      }
      if (!sawOutage && now - startNanos > WATCH_TIMEOUT.toNanos()) {
        return;
      }
    }
  }
}

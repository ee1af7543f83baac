package dev.handoff.recipes;

import dev.handoff.testbed.Build;
import dev.handoff.testbed.LambdaService.Start;
import dev.handoff.testbed.Mail;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Measures the seconds that clients lose in ten minutes when a switchover meets a closed port.
 * {@code benchmarks/closed-port} starts it.
 */
public final class ClosedPortBenchmark {

  private static final Duration WINDOW = Duration.ofMinutes(10);

  private enum Switchover {
    /** An operator moves nginx to the backup. */
    MOVE(Recipe.NGINX),
    /** HAProxy's preferred node, which has never been a backup, comes back from a reboot. */
    FAILBACK(Recipe.HAPROXY);

    final Recipe recipe;

    Switchover(Recipe recipe) {
      this.recipe = recipe;
    }
  }

  private final RecipeFiles files;
  private final Trial trial;
  private final TestBed bed;

  private ClosedPortBenchmark(RecipeFiles files) throws Exception {
    this.files = files;
    trial = Trial.withHandoff(files, Start.FROM_SNAPSHOT);
    bed = trial.bed;
  }

  /** Takes {@code move} or {@code failback}, and checkouts that were built with -Prelease. */
  public static void main(String[] arguments) {
    int code = 2;
    try {
      Switchover switchover = Switchover.valueOf(arguments[0].toUpperCase(Locale.ROOT));
      for (String checkout : List.of(arguments).subList(1, arguments.length)) {
        var files = new RecipeFiles(switchover.recipe, new Build(Path.of(checkout)));
        new ClosedPortBenchmark(files).run(switchover);
      }
      code = 0;
    } catch (Exception | AssertionError e) {
      System.err.println("The benchmark has failed: " + e);
    }
    System.exit(code); // DynamoDB Local would keep the process alive.
  }

  private void run(Switchover switchover) throws Exception {
    try {
      trial.awaitOutsideCheck();
      switch (switchover) {
        case MOVE -> move();
        case FAILBACK -> failback();
      }
    } finally {
      trial.close();
    }
  }

  private void move() throws Exception {
    VirtualMachine target = bed.peerOf(trial.owner());
    new ClosedPort(bed, target).add();
    measure(() -> "move exits with " + bed.handoff("move web " + target.name()).code());
  }

  private void failback() throws Exception {
    VirtualMachine preferred = trial.owner();
    bed.apply(
        files.specText()
            + "constraints: [{type: location, group: web, node: %s, score: 1000}]\n"
                .formatted(preferred.name()));
    trial.awaitRest();
    preferred.goDownForReboot();
    bed.await("the handover", () -> !bed.api().isMoving() && !trial.owner().equals(preferred));
    measure(() -> {
      preferred.powerOn();
      new ClosedPort(bed, preferred).add();
      return preferred.name() + " boots";
    });
  }

  /** Runs a trigger beside clients, and prints its description, their loss and the mails. */
  private void measure(Callable<String> trigger) throws Exception {
    int earlierMails = bed.api().mails().size();
    long endNanos = System.nanoTime() + WINDOW.toNanos();
    Requests requests = new Requests(trial.request(files.recipe().servers().getFirst()));
    String description;
    try (requests) {
      description = trigger.call();
      Thread.sleep(Duration.ofNanos(endNanos - System.nanoTime()));
    }
    System.out.printf(
        Locale.ROOT,
        "%s: %s; clients lose %.1f of %d s; then %s has the address, and the status is %s%n",
        files.build().checkout(),
        description,
        requests.lost().toMillis() / 1000.0,
        WINDOW.toSeconds(),
        trial.owner().name(),
        bed.status().get("level").getAsString());
    for (Mail mail : bed.api().mails().stream().skip(earlierMails).toList()) {
      System.out.println("  " + mail.severity() + ": " + mail.subject());
    }
  }
}

package dev.handoff.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.handoff.testbed.TestBed;
import dev.handoff.testing.OnDemand;
import dev.handoff.testing.Program;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each value of the HAProxy recipe gets one typo, in turn, and is applied as a pipeline would. It
 * is refused, or clients lose nothing. If the status is still OK, a failover must work.
 */
@OnDemand
final class HaproxyTyposTest extends RecipeCase {
  private static final Duration WATCHED = Duration.ofSeconds(12);

  HaproxyTyposTest() {
    super(Recipe.HAPROXY, "");
  }

  /** A {@code ~} stands for the same ID with another last character. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cluster: web           | cluster: wbe
          link: {}               | link: {]
          i-0aaa                 | ~
          eni-0aaa               | ~
          i-0bbb                 | ~
          eni-0bbb               | ~
          type: elastic-ip       | type: elastic_ip
          eipalloc-0ccc          | ~
          type: systemd          | type: systemctl
          unit: haproxy          | unit: haproxi
          {haproxy: {},          | {haproxy: {socket: /run/haproxy/admin.soc},
          interval: 1s           | interval: 1m
          stop-timeout: 500ms    | stop-timeout: 500s
          runs: everywhere       | runs: everywere
          migration-threshold: 1 | migration-threshold: 11
          {tcp: 80}              | {tcp: 800}
          """)
  void aTypoIsRefusedOrCostsNothing(String right, String wrong) throws Exception {
    TestBed bed = trial.bed;
    String spec = new RecipeFiles(Recipe.HAPROXY).specText() + HandoffTool.MANY_MOVES;
    String good = bed.account().withIds(spec);
    String value = bed.account().withIds(right);
    String other = value.substring(0, value.length() - 1) + (value.endsWith("1") ? "2" : "1");
    String typo = good.replace(value, wrong.equals("~") ? other : wrong);
    assertNotEquals(good, typo);
    Files.writeString(bed.folder().resolve("typo.yaml"), typo);

    Program.Result applied = applyBesideClients();

    String outcome = "refused: " + applied.output().strip().replace('\n', ' ');
    if (applied.code() == 0) {
      String level = bed.status().get("level").getAsString();
      outcome = "applied, and the status is " + level;
      if (level.equals("ok")) {
        outcome += "; a power loss cost " + play(Event.POWER_LOSS).gap().toMillis() + " ms";
      }
      bed.apply(spec);
    }
    System.out.println(right + ": " + outcome);
  }

  private Program.Result applyBesideClients() throws InterruptedException {
    Recipe recipe = Recipe.HAPROXY;
    var requests = new Requests(trial.request(recipe.servers().getFirst()));
    Program.Result applied;
    try (requests) {
      applied = trial.bed.handoff("apply typo.yaml");
      Thread.sleep(applied.code() == 0 ? WATCHED : Duration.ZERO);
    }
    assertEquals(0, requests.failed(), applied::output);
    return applied;
  }
}

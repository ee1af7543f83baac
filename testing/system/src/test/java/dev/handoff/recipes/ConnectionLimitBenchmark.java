package dev.handoff.recipes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.handoff.events.spec.Service;
import dev.handoff.testbed.Build;
import dev.handoff.testbed.LambdaService.Start;
import dev.handoff.testbed.VirtualMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Counts the downloads that nginx completes while it has more visitors than connections: first
 * under Handoff, and then in maintenance mode, in which nothing is restarted or moved. {@code
 * benchmarks/connection-limit} starts it.
 */
public final class ConnectionLimitBenchmark {
  private static final Duration WINDOW = Duration.ofMinutes(5);
  private static final int VISITORS = 120;

  /** Allows 100 connections, and serves a file that takes 20 s. */
  private static final String SMALL_SERVER =
      """
      printf %40000s END >/var/www/html/file
      sed -i 's/^worker_processes.*/worker_processes 1;/; s/worker_connections.*/worker_connections 100;/
        s|proxy_pass.*|root /var/www/html; index index.nginx-debian.html; location = /file { limit_rate 2000; }|' /etc/nginx/nginx.conf
      if systemctl -q is-active nginx; then systemctl reload nginx; fi
      """;

  private enum Download {
    COMPLETED,
    BROKEN,
    REFUSED
  }

  private ConnectionLimitBenchmark() {}

  /**
   * Takes {@code active} for the recipe's spec or {@code everywhere} for the settings that {@code
   * handoff init} writes, and checkouts that were built with -Prelease.
   */
  public static void main(String[] arguments) {
    int code = 2;
    try {
      Service.Runs runs = Service.Runs.valueOf(arguments[0].toUpperCase(Locale.ROOT));
      for (String checkout : List.of(arguments).subList(1, arguments.length)) {
        run(new RecipeFiles(Recipe.NGINX, new Build(Path.of(checkout))), runs);
      }
      code = 0;
    } catch (Exception | AssertionError e) {
      System.err.println("The benchmark has failed: " + e);
    }
    System.exit(code); // DynamoDB Local would keep the process alive.
  }

  private static void run(RecipeFiles files, Service.Runs runs) throws Exception {
    Trial trial = Trial.withHandoff(files, Start.FROM_SNAPSHOT);
    try {
      String proxy = "stop-timeout: 5s\n        runs: everywhere\n        migration-threshold: 1";
      String spec = files.specText();
      trial.bed.apply(
          runs == Service.Runs.EVERYWHERE ? spec.replace("stop-timeout: 3s", proxy) : spec);
      trial.awaitRest();
      for (VirtualMachine node : trial.bed.nodes()) {
        node.sh(SMALL_SERVER);
      }
      Map<Download, Integer> managed = trial.clients().open(ConnectionLimitBenchmark::rush);
      System.out.println(files.build().checkout() + ": " + managed);
      System.out.println(trial.bed.handoff("status").output());

      trial.bed.handoff("cleanup web").orFail();
      Thread.sleep(Duration.ofSeconds(30));
      trial.bed.handoff("maintenance on").orFail();
      Map<Download, Integer> alone = trial.clients().open(ConnectionLimitBenchmark::rush);
      System.out.printf(
          Locale.ROOT,
          "left alone: %s; ratio of completed downloads: %.2f%n",
          alone,
          managed.getOrDefault(Download.COMPLETED, 0)
              / (double) alone.getOrDefault(Download.COMPLETED, 0));
    } finally {
      trial.close();
    }
  }

  /** The visitors are platform threads, which inherit the network namespace of the caller. */
  private static Map<Download, Integer> rush() throws InterruptedException {
    Map<Download, Integer> counts = new ConcurrentHashMap<>();
    Callable<Void> visitor =
        () -> {
          while (true) {
            Thread.sleep(ThreadLocalRandom.current().nextLong(500, 1500));
            counts.merge(download(), 1, Integer::sum);
          }
        };
    try (ExecutorService visitors = Executors.newFixedThreadPool(VISITORS)) {
      visitors.invokeAll(
          Collections.nCopies(VISITORS, visitor), WINDOW.toSeconds(), TimeUnit.SECONDS);
      return new TreeMap<>(counts);
    }
  }

  private static Download download() {
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(Recipe.NGINX.servers().getFirst(), 80), 10_000);
      socket.setSoTimeout(10_000);
      socket.getOutputStream().write("GET /file HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
      socket.getInputStream().transferTo(page);
    } catch (IOException _) {
      // What has arrived shows how far the download got.
    }
    if (page.size() == 0) {
      return Download.REFUSED;
    }
    return page.toString(US_ASCII).endsWith("END") ? Download.COMPLETED : Download.BROKEN;
  }
}

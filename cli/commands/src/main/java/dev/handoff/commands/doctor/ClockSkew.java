package dev.handoff.commands.doctor;

import dev.handoff.aws.dynamodb.Tables;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** The skew between this machine's clock and the date in the cloud's responses. */
final class ClockSkew {

  /** Allows for the date's one-second resolution and for latency. */
  private static final Duration MAX_SKEW = Duration.ofSeconds(3);

  private final String cloud;
  private final @Nullable Duration ahead;

  private ClockSkew(String cloud, @Nullable Duration ahead) {
    this.cloud = cloud;
    this.ahead = ahead;
  }

  /** Requests an item that never exists. Needs only read access. */
  static ClockSkew measure(DynamoDbClient client, Tables tables) {
    return measure("AWS", () -> date(client, tables));
  }

  private static Optional<String> date(DynamoDbClient client, Tables tables) {
    SdkHttpResponse head;
    try {
      head =
          client
              .getItem(get ->
                  get.tableName(tables.clusters())
                      .key(
                          Map.of(
                              "cluster", AttributeValue.fromS("#doctor"),
                              "entry", AttributeValue.fromS("clock"))))
              .sdkHttpResponse();
    } catch (AwsServiceException e) {
      head = e.awsErrorDetails() == null ? null : e.awsErrorDetails().sdkHttpResponse();
    } catch (SdkException e) {
      head = null;
    }
    return Optional.ofNullable(head).flatMap(answer -> answer.firstMatchingHeader("Date"));
  }

  /** Compares this machine's clock with the header {@code Date} that a request returns. */
  static ClockSkew measure(String cloud, Supplier<Optional<String>> request) {
    Instant before = Instant.now();
    Optional<String> header = request.get();
    Duration took = Duration.between(before, Instant.now());
    Instant middle = before.plus(took.dividedBy(2));
    return new ClockSkew(
        cloud,
        header
            .flatMap(ClockSkew::parsed)
            .map(date -> Duration.between(date.plusMillis(500), middle))
            .orElse(null));
  }

  private static Optional<Instant> parsed(String date) {
    try {
      return Optional.of(
          ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Returns the server's time, or null if unknown. */
  @Nullable Instant now() {
    return ahead == null ? null : Instant.now().minus(ahead);
  }

  Check check() {
    return check(cloud, ahead);
  }

  /** Checks the skew. Null means unknown. */
  static Check check(String cloud, @Nullable Duration ahead) {
    if (ahead == null) {
      return Check.warn(
          "clocks", cloud + "'s answers have no date, so no clock was compared", "run it again");
    }
    if (ahead.abs().compareTo(MAX_SKEW) <= 0) {
      return Check.ok("clocks", "this machine's clock agrees with " + cloud + "'s");
    }
    return Check.warn(
        "clocks",
        "this machine's clock is %d s %s %s's"
            .formatted(ahead.abs().toSeconds(), ahead.isNegative() ? "behind" : "ahead of", cloud),
        "set it by NTP: "
            + cloud
            + " rejects calls at five minutes of skew, and expiry times "
            + "appear shifted");
  }
}

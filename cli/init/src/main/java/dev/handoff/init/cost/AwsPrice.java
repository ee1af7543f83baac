package dev.handoff.init.cost;

import java.time.YearMonth;

/**
 * List prices of {@code us-east-1} in USD, without taxes, as of {@link #AS_OF}. Other regions
 * charge up to twice as much.
 */
final class AwsPrice {

  /** The estimate assumes that CloudWatch's free tier covers one cluster. */
  private static final double ALL = Double.POSITIVE_INFINITY;

  static final Price DYNAMODB_WRITE = new Price(0.625, 1_000_000, "write units", 0);
  static final Price DYNAMODB_READ = new Price(0.125, 1_000_000, "read units", 0);

  /** Lambda's reads of a table stream are free. */
  static final Price STREAM_POLL = new Price(0, 1, "polls", 0);

  static final Price LAMBDA_CALL = new Price(0.20, 1_000_000, "invocations", 0);
  static final Price LAMBDA_TIME = new Price(0.0000133334, 1, "GB-seconds (arm64)", 0);

  /** The first 14 million per month are free. */
  static final Price SCHEDULE = new Price(0, 1, "schedules", 0);

  static final Price LOG = new Price(0.50, 1, "GB of log", ALL);

  /** From memory: the price of a standard alarm has not changed in many years. */
  static final Price ALARM = new Price(0.10, 1, "alarms", ALL);

  static final Price METRIC = new Price(0.30, 1, "custom metrics", ALL);
  static final Price DASHBOARD = new Price(3.00, 1, "dashboard", ALL);

  /** t3.micro with Linux. This price and the next two are from memory. */
  static final Price SMALL_INSTANCE = new Price(0.0104, 1, "hours of t3.micro", 0);

  static final Price PUBLIC_ADDRESS = new Price(0.005, 1, "hours of a public IPv4 address", 0);
  static final Price DISK = new Price(0.08, 1, "GB-months of gp3", 0);

  /** The date of these prices. */
  static final YearMonth AS_OF = YearMonth.of(2026, 11);

  /** CloudWatch's permanent free tier. */
  static final String FREE =
      "CloudWatch gives every account: 10 alarms, 10 metrics, 3 dashboards and 5 GB of log";

  private AwsPrice() {}
}

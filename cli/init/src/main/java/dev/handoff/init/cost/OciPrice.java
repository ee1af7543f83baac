package dev.handoff.init.cost;

import java.time.YearMonth;

/**
 * List prices of Oracle Cloud in USD, without taxes, as of {@link #AS_OF}. They apply to all
 * commercial regions.
 */
final class OciPrice {
  static final Price FUNCTION_CALL = new Price(0.20, 1_000_000, "invocations", 2_000_000);
  static final Price FUNCTION_TIME = new Price(0.00001417, 1, "GB-seconds", 400_000);
  static final Price STREAMING_TRANSFER = new Price(0.025, 1, "GB written and read", 0);

  /** Streaming bills at least 10 GB per hour for every 50 partitions. */
  static final Price STREAMING_MINIMUM = new Price(0.25, 1, "hours of 50 partitions", 0);

  /** From memory. */
  static final Price STREAMING_STORAGE = new Price(0.0002, 1, "GB-hours", 0);

  /** From memory. */
  static final Price STORAGE_REQUEST = new Price(0.0034, 10_000, "requests", 50_000);

  /** From memory. */
  static final Price LOG = new Price(0.05, 1, "GB of log", 10);

  /** VM.Standard.E4.Flex. This price and the next two are from memory. */
  static final Price PROCESSOR = new Price(0.025, 1, "OCPU-hours", 0);

  static final Price MEMORY = new Price(0.0015, 1, "GB-hours of memory", 0);
  static final Price DISK = new Price(0.0425, 1, "GB-months of block volume", 0);

  /** The date of these prices. */
  static final YearMonth AS_OF = YearMonth.of(2026, 11);

  /** A tenancy's monthly free tier. */
  static final String FREE =
      "Oracle gives every tenancy: 2 million invocations, 400,000 GB-seconds, 10 GB of log";

  private OciPrice() {}
}

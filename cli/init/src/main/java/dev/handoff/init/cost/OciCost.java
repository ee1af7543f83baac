package dev.handoff.init.cost;

import dev.handoff.init.cost.Cost.Line;
import java.util.ArrayList;
import java.util.List;

/** The monthly cost on Oracle Cloud. */
final class OciCost {

  /**
   * The billed size of a beat per read or write. A beat is about 1 KB, but Streaming reportedly
   * bills 4 KB. Oracle's price list does not confirm this, so the cost may be a quarter.
   */
  private static final double GIGABYTES_PER_BEAT = 4_096 / 1e9;

  /** A read returns one new message and up to three old ones. */
  private static final double MESSAGES_PER_READ = 2.5;

  /** Streams keep beats for a day. */
  private static final double RETENTION_HOURS = 24;

  private static final double STORED_BYTES_PER_BEAT = 1_000;

  /** Function calls per beacon when nothing changes. */
  private static final double CALLS_PER_NODE = Cost.MONTH.toMinutes();

  /** An evaluation that changes nothing makes about ten Oracle API calls. Not measured. */
  private static final double SECONDS_PER_CALL = 0.3;

  private static final double GIGABYTES_OF_MEMORY = 1;

  /** Per call: the record, at most twice. Per node: its orders and plan. */
  private static final double REQUESTS_PER_CALL = 2;

  private static final double REQUESTS_PER_NODE = 2;

  private static final double LOG_BYTES_PER_CALL = 1_000;

  private static final int PARTITIONS_WITH_A_MINIMUM = 50;

  private OciCost() {}

  static Cost of(Traffic traffic) {
    int nodes = traffic.nodes();
    double beats = traffic.writes();
    double calls = nodes * CALLS_PER_NODE;
    double read = traffic.peerReads() * MESSAGES_PER_READ;
    List<Line> lines =
        new ArrayList<>(
            List.of(
                Line.of("beats", beats * GIGABYTES_PER_BEAT, OciPrice.STREAMING_TRANSFER),
                Line.of(
                    "node reads of peers' beats",
                    read * GIGABYTES_PER_BEAT,
                    OciPrice.STREAMING_TRANSFER),
                Line.of(
                    "function reads, each call",
                    calls * nodes * MESSAGES_PER_READ * GIGABYTES_PER_BEAT,
                    OciPrice.STREAMING_TRANSFER),
                Line.of(
                    "beats, kept for a day",
                    beats * RETENTION_HOURS * STORED_BYTES_PER_BEAT / 1e9,
                    OciPrice.STREAMING_STORAGE),
                Line.of("node reads of orders", traffic.orderReads(), OciPrice.STORAGE_REQUEST),
                Line.of(
                    "the function's requests to the bucket",
                    calls * (REQUESTS_PER_CALL + nodes * REQUESTS_PER_NODE),
                    OciPrice.STORAGE_REQUEST),
                Line.of("function, each minute by each node", calls, OciPrice.FUNCTION_CALL),
                Line.of(
                    "function, 0.3 s of 1 GB each",
                    calls * SECONDS_PER_CALL * GIGABYTES_OF_MEMORY,
                    OciPrice.FUNCTION_TIME),
                Line.of("log", calls * LOG_BYTES_PER_CALL / 1e9, OciPrice.LOG)));
    int fifties = nodes / PARTITIONS_WITH_A_MINIMUM;
    if (fifties > 0) {
      lines.add(
          Line.of(
              "minimum Streaming charge for these partitions",
              fifties * (double) Cost.MONTH.toHours(),
              OciPrice.STREAMING_MINIMUM));
    }
    return new Cost(
        lines,
        "list prices of Oracle Cloud found in " + OciPrice.AS_OF + ", no taxes, 730 hours",
        OciPrice.FREE);
  }
}

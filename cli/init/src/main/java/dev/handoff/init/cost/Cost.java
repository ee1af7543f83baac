package dev.handoff.init.cost;

import java.time.Duration;
import java.util.List;

/**
 * The monthly cost of one idle cluster. A failover adds less than a cent.
 *
 * @param lines the line items
 * @param prices the source and date of the prices
 * @param free describes the free tier
 */
public record Cost(List<Line> lines, String prices, String free) {

  /** AWS counts 730 hours per month. */
  static final Duration MONTH = Duration.ofHours(730);

  public Cost {
    lines = List.copyOf(lines);
  }

  /**
   * A line item.
   *
   * @param what the purpose
   * @param quantity per month
   * @param unit the unit of the quantity
   * @param price the unit price as text
   * @param usd per month
   * @param coveredForFree whether the free tier covers it
   */
  public record Line(
      String what, double quantity, String unit, String price, double usd, boolean coveredForFree) {

    static Line of(String what, double quantity, Price price) {
      return new Line(
          what,
          quantity,
          price.unit(),
          price.describe(),
          price.of(quantity),
          price.isCoveredForFree(quantity));
    }
  }

  /** Returns the total in USD. */
  public double usd() {
    return lines.stream().mapToDouble(Line::usd).sum();
  }

  /** Returns the total if the whole free tier is available. */
  public double usdAfterFreeTier() {
    return lines.stream().filter(line -> !line.coveredForFree).mapToDouble(Line::usd).sum();
  }
}

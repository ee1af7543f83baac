package dev.handoff.init.cost;

/**
 * A list price in USD, without taxes.
 *
 * @param units how many units the price covers
 * @param free the monthly quantity that the free tier covers
 */
record Price(double usd, int units, String unit, double free) {

  /** Treats the whole quantity as billed once it exceeds the free tier. */
  boolean isCoveredForFree(double quantity) {
    return quantity <= free;
  }

  /** Returns the cost of a quantity. */
  double of(double quantity) {
    return quantity / units() * usd();
  }

  /** Formats the price, for example {@code 0.625 a million}. */
  String describe() {
    if (usd() == 0) {
      return "nothing";
    }
    String amount = usd() < 0.0001 ? "%.10f".formatted(usd()) : "%.4f".formatted(usd());
    return amount.replaceFirst("(\\.\\d{3})0$", "$1")
        + switch (units()) {
          case 1 -> " each";
          case 1_000_000 -> " a million";
          default -> " for %,d".formatted(units());
        };
  }
}

package dev.handoff.init.cost;

/** A list price in USD, without taxes. */
interface Price {

  double usd();

  /** Returns how many units the price covers. */
  int units();

  String unit();

  /** Returns whether an otherwise unused free tier covers the quantity. */
  boolean isCoveredForFree(double quantity);

  /** Returns the cost of a quantity. */
  default double of(double quantity) {
    return quantity / units() * usd();
  }

  /** Formats the price, for example {@code 0.625 a million}. */
  default String describe() {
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

package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Route tables are searched for the text of a destination, so there must be one text of each. */
class NetworksTest {

  @ParameterizedTest
  @CsvSource({
    "2001:db8::/32, true",
    "2001:DB8::/32, false",
    "2001:0db8::/32, false",
    "2001:db8:0:0::/64, false",
    "2001:db8:0:0:1::/80, true",
    "2001:db8::1:0:0:0/80, false",
    "2001:db8:0:0:1::/96, true",
    "2001:db8::1:0:0:1/128, true",
    "2001:db8:0:0:1::1/128, false",
    "2001:db8:0:1:1:1:1:1/128, true",
    "2001:db8::1:1:1:1:1/128, false",
    "fd00:0:0:1::/64, true",
    "::/0, true",
    "::1/128, true",
    "10.9.0.0/16, true",
    "10.9.0.0/016, false",
    "10.9.0.1/16, false",
    "pl-0123, true"
  })
  void aDestinationIsValidInItsCanonicalFormOnly(String text, boolean valid) {
    assertEquals(valid, Networks.isDestination(text));
  }
}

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
    "10.9.0.1/32, true",
    "0.0.0.0/0, true",
    "10.9.0.0/33, false",
    "10.9.0.0/255.255.0.0, false",
    "010.9.0.0/16, false",
    "10.9/16, false",
    "10.9.*.*/16, false",
    "10.9.0-3.0/24, false",
    "0x0a.9.0.0/16, false",
    "/16, false",
    "fe80::%1/64, false",
    "::ffff:a00:0/104, false",
    "pl-0123, true"
  })
  void aDestinationIsValidInItsCanonicalFormOnly(String text, boolean valid) {
    assertEquals(valid, Networks.isCanonicalDestination(text));
  }

  @ParameterizedTest
  @CsvSource({
    "8.8.8.8, true",
    "10.0.0.1, false",
    "172.31.255.255, false",
    "172.32.0.0, true",
    "192.168.0.1, false",
    "100.127.255.255, false",
    "100.128.0.0, true",
    "127.0.0.1, false",
    "169.254.169.254, false",
    "2001:db8::1, true",
    "fd00::1, false",
    "::ffff:10.0.0.1, false",
    "::ffff:8.8.8.8, true"
  })
  void anAddressIsPublicOutsideTheReservedBlocks(String host, boolean onTheInternet) {
    assertEquals(onTheInternet, Networks.isPublicHost(host));
  }

  @ParameterizedTest
  @CsvSource({
    "2001:0DB8:0:0:0:0:0:10, 2001:db8::10",
    "2001:db8::1-5, 2001:db8::1-5",
    "2001:DB8::*, 2001:DB8::*",
    "2001:DB8::1/64, 2001:DB8::1/64",
    "010.0.0.1, 010.0.0.1"
  })
  void onlyASingleIpv6AddressIsRespelled(String text, String canonical) {
    assertEquals(canonical, Networks.canonicalizeIpv6(text));
  }
}

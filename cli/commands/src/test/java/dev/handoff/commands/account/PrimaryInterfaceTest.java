package dev.handoff.commands.account;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrimaryInterfaceTest {

  @ParameterizedTest
  @CsvSource({
    "10.0.1.255, 24",
    "10.0.31.1, 20",
    "10.0.2.0,",
    "010.0.1.5, 24",
    "10.0.1.5-9,",
    "10.0.1.*,",
    "10.0.1.5/32,",
    "10.0.1.256,",
    "fd00::5,"
  })
  void anAddressHasThePrefixOfTheBlockThatContainsIt(String ip, @Nullable Integer prefix) {
    var blocks = List.of("10.0.1.0/24", "10.0.16.0/20");
    var nic = new PrimaryInterface("eni-1", "10.0.1.4", "subnet-1", blocks, "vpc-1", true);

    assertEquals(Optional.ofNullable(prefix), nic.findPrefixLength(ip));
  }
}

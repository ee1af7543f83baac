package dev.handoff.beacon.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrimaryAddressTest {

  private static final InetAddress OWN = InetAddress.ofLiteral("10.0.0.5");
  private static final InetAddress OTHER = InetAddress.ofLiteral("10.0.0.100");
  private static final List<InetAddress> ALL =
      List.of(InetAddress.getLoopbackAddress(), OTHER, OWN);

  @Test
  void prefersTheDefaultRoute() throws IOException {
    assertEquals(OWN, PrimaryAddress.choose(OWN, ALL, _ -> false));
  }

  @Test
  void neverChoosesAFloatingAddress() throws IOException {
    assertEquals(OWN, PrimaryAddress.choose(null, ALL, OTHER::equals));
  }

  @Test
  void doesNotGuessAmongSeveralAddresses() {
    assertThrows(IOException.class, () -> PrimaryAddress.choose(null, ALL, _ -> false));
  }
}

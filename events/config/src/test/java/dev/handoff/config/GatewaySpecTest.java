package dev.handoff.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Monitor;
import dev.handoff.events.spec.Monitor.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The addresses and checks that gateways need. */
class GatewaySpecTest {

  private final ClusterSpec spec;

  GatewaySpecTest() throws IOException {
    String yaml = Files.readString(Path.of("src/test/resources/specs/good/gateway.yaml"));
    spec = assertInstanceOf(SpecResult.Valid.class, SpecReader.read("f", yaml)).spec();
  }

  @Test
  void writesAnIpv6AddressAsCloudsPrintIt() {
    assertEquals(
        Address.PrivateIp.inboundOnly("six", "2001:db8::10", 64), spec.addresses().toList().get(1));
  }

  @Test
  void readsAPrivateIpForEachNode() {
    assertEquals(
        new Address.ElasticIp(
            "second", "eipalloc-2", null, Map.of("a", "10.0.1.11", "b", "10.0.2.11")),
        spec.addresses().toList().getLast());
  }

  @Test
  void readsChecksWithTheirDefaults() {
    Monitor.Tls tls = new Monitor.Tls(true, null, "/tls/ca.pem", "/tls/c.pem", "/tls/k.pem");

    assertEquals(
        List.of(
            new Check.Udp("127.0.0.1", 3478, "\0\1\377", "^\\x01\\x01"),
            new Check.Dns("127.0.0.1", 53, "example.com", "A", null),
            new Check.Dns("::1", 5353, "example.com", "MX", "10 mail.example.com"),
            new Check.Http("https://localhost/", List.of(), null, null, tls)),
        spec.groups().getLast().services().getFirst().monitors().stream()
            .map(Monitor::check)
            .toList());
  }
}

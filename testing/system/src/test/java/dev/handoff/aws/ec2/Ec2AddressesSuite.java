package dev.handoff.aws.ec2;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.AddressesContract;
import dev.handoff.controller.port.Samples;
import dev.handoff.dispatch.SystemTime;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import software.amazon.awssdk.services.ec2.Ec2Client;

/**
 * Runs the contract against an AWS API server.
 *
 * <p>These servers also leave a private IP at its previous holder, and find it on a foreign
 * interface only as the primary address. So here the first call assigns a private IP to the target,
 * and the second removes it from the others.
 */
abstract class Ec2AddressesSuite extends AddressesContract {

  private @Nullable Ec2Fixture world;
  private @Nullable Ec2Client ec2;
  private @Nullable Addresses addresses;

  /** The server under test; skips the test where there is none. */
  abstract URI server();

  @BeforeEach
  void makeWorld() {
    URI server = server();
    world = new Ec2Fixture(server);
    ec2 = Ec2Fixture.clientOfFunction(server, Ec2Timeouts.DEFAULT);
    addresses = Ec2Addresses.of(new Ec2Calls(ec2, Ec2Timeouts.DEFAULT, new SystemTime()), "none");
  }

  @AfterEach
  void close() {
    if (world != null && ec2 != null) {
      world.close();
      ec2.close();
    }
  }

  private Ec2Fixture world() {
    if (world == null) {
      throw new IllegalStateException("before the test");
    }
    return world;
  }

  @Override
  protected Addresses addresses() {
    if (addresses == null) {
      throw new IllegalStateException("before the test");
    }
    return addresses;
  }

  @Override
  protected ClusterSpec spec() {
    return world().spec;
  }

  @Override
  protected List<Address> missing() {
    return List.of(
        new Address.ElasticIp("no-eip", "eipalloc-00000000", null, Map.of()),
        Samples.route("no-route", "10.99.0.0/16", List.of("rtb-00000000", "rtb-00000001")));
  }

  @Override
  protected String natGateway() {
    return world().natGateway();
  }

  @Override
  protected void pointElsewhere(Address address) {
    world().pointElsewhere(address);
  }
}

package dev.handoff.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.handoff.controller.port.Addresses;
import dev.handoff.controller.port.Addresses.Located;
import dev.handoff.controller.port.Addresses.Place;
import dev.handoff.controller.port.ClusterStore.Reading;
import dev.handoff.controller.record.ClusterRecord;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.Constraint;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.NodeSpec;
import dev.handoff.events.spec.Resource;
import dev.handoff.events.spec.Score;
import dev.handoff.events.spec.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What every cloud's addresses must do after someone has deleted a resource that the spec names.
 * This extends {@link dev.handoff.controller.port.AddressesContract} by the real controller, which
 * runs in virtual time with fake nodes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class DeletedResourcesContract {

  /**
   * The deletion of one resource.
   *
   * @param action deletes the resource, and returns the text by which an alert must name it
   * @param lostAddresses the names of the addresses that cannot move without the resource
   */
  public record Deletion(String resource, Supplier<String> action, Set<String> lostAddresses) {

    public static Deletion of(String resource, Supplier<String> action, String... lostAddresses) {
      return new Deletion(resource, action, Set.of(lostAddresses));
    }

    @Override
    public String toString() {
      return resource;
    }
  }

  /** Returns the addresses under test. */
  protected abstract Addresses cloud();

  /** Returns the nodes {@code n1}, {@code n2} and {@code n3}. The first becomes the owner. */
  protected abstract List<NodeSpec> nodes();

  /** Returns unassigned addresses of every kind, with two routes that share a table. */
  protected abstract List<Address> addresses();

  /** Returns one deletion for each kind of resource that the spec names. */
  protected abstract List<Deletion> deletions();

  /** Returns the record with the findings of the cloud's scheduled checks. */
  protected abstract ClusterRecord withScheduledFindings(ClusterRecord record);

  @ParameterizedTest
  @MethodSource("deletions")
  void everyGroupThatStillHasItsAddressFailsOver(Deletion deletion) {
    TestCluster cluster =
        serve(
            addresses().stream().map(address -> group(address.name(), List.of(address))).toList());
    var _ = deletion.action().get();

    loseTheOwner(cluster);

    Set<String> served =
        cluster.spec.groups().stream()
            .filter(group -> runsOnABackup(cluster, group))
            .flatMap(group -> findAddressesAtTheOwner(cluster, group).stream())
            .collect(Collectors.toSet());
    assertEquals(remainingAddresses(deletion), served, () -> mails(cluster));
  }

  @ParameterizedTest
  @MethodSource("deletions")
  void theOtherAddressesOfTheSameGroupFailOver(Deletion deletion) {
    GroupSpec group = group("web", addresses());
    TestCluster cluster = serve(List.of(group));
    var _ = deletion.action().get();

    loseTheOwner(cluster);

    assertEquals(
        remainingAddresses(deletion),
        findAddressesAtTheOwner(cluster, group),
        () -> mails(cluster));
    assertTrue(runsOnABackup(cluster, group), () -> mails(cluster));
  }

  @ParameterizedTest
  @MethodSource("deletions")
  void anAlertNamesWhatIsGone(Deletion deletion) {
    TestCluster cluster = serve(List.of(group("web", addresses())));
    int earlier = mails(cluster).length();
    String name = deletion.action().get();

    runSchedule(cluster, 3);

    String mails = mails(cluster).substring(earlier);
    assertTrue(mails.contains(name), () -> name + " in:\n" + mails);
  }

  private static GroupSpec group(String name, List<Address> addresses) {
    List<Resource> resources = new ArrayList<>(addresses);
    resources.add(Specs.service(name + "-service", Service.Runs.ACTIVE));
    return new GroupSpec(
        name,
        resources,
        Specs.twoNodes().meta(),
        GroupSpec.TargetRole.STARTED,
        true,
        false,
        Map.of(),
        null);
  }

  /** Starts a cluster whose groups all run on n1. */
  private TestCluster serve(List<GroupSpec> groups) {
    ClusterSpec spec =
        Specs.twoNodes()
            .spec()
            .withNodesAndGroups(nodes(), groups)
            .withConstraints(
                groups.stream()
                    .<Constraint>map(
                        group -> new Constraint.OnNode(group.name(), "n1", new Score(10)))
                    .toList());
    TestCluster cluster = new TestCluster(spec, cloud());
    cluster.apply(spec);
    runSchedule(cluster, 1);
    assertEquals(
        groups,
        groups.stream().filter(group -> cluster.node("n1").isActive(group.name())).toList());
    return cluster;
  }

  private void loseTheOwner(TestCluster cluster) {
    cluster.node("n1").die();
    cluster.node("n2").reportMissed(cluster.node("n1"), Duration.ofSeconds(5));
    runSchedule(cluster, 1);
  }

  private void runSchedule(TestCluster cluster, int minutes) {
    for (int minute = 0; minute < minutes; minute++) {
      cluster.schedule();
      var found = (Reading.Found) cluster.store.read(cluster.spec.cluster());
      cluster.store.commit(
          cluster.spec.cluster(), found.version(), withScheduledFindings(found.record()));
    }
  }

  private Set<String> remainingAddresses(Deletion deletion) {
    return addresses().stream()
        .map(Address::name)
        .filter(name -> !deletion.lostAddresses().contains(name))
        .collect(Collectors.toSet());
  }

  private static boolean runsOnABackup(TestCluster cluster, GroupSpec group) {
    return cluster.node("n2").isActive(group.name()) || cluster.node("n3").isActive(group.name());
  }

  /** Returns the names of a group's addresses that point to the living node that has the group. */
  private Set<String> findAddressesAtTheOwner(TestCluster cluster, GroupSpec group) {
    String owner = cluster.record().group(group.name()).destination();
    return cloud().locate(cluster.spec, group.addresses()).stream()
        .filter(located ->
            located.place() instanceof Place.AtNode(String node)
                && node.equals(owner)
                && cluster.node(node).isAlive())
        .map(Located::address)
        .map(Address::name)
        .collect(Collectors.toSet());
  }

  private static String mails(TestCluster cluster) {
    return cluster.notifier.delivered().stream()
        .map(mail -> mail.alert().subject() + "\n" + mail.alert().text() + "\n")
        .collect(Collectors.joining());
  }
}

package dev.handoff.commands.init;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.dispatch.preflight.Preflight;
import dev.handoff.events.spec.Address;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.PoolSpec;
import dev.handoff.ui.InvalidInputException;
import dev.handoff.ui.operator.Placeholders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The clusters that a project already has. A new cluster must share no instance with them, because
 * a node has one beacon, which serves one cluster. It must share no address with them either,
 * because each cluster would keep taking the address back.
 *
 * @param specs the spec of each cluster, keyed by its file
 */
record OtherClusters(Map<Path, ClusterSpec> specs) {

  /**
   * Reads the specs of a project.
   *
   * @throws InvalidInputException if a spec is invalid, so that its nodes and addresses are unknown
   */
  static OtherClusters read(ProjectFiles project) throws InvalidInputException, IOException {
    Map<Path, ClusterSpec> specs = new LinkedHashMap<>();
    for (Path file : project.listSpecFiles()) {
      switch (SpecReader.read(file)) {
        case SpecResult.Valid valid -> specs.put(file, valid.spec());
        case SpecResult.Invalid invalid ->
            throw new InvalidInputException(
                "%s\nCorrect this spec first, because the new cluster must be compared with it. Nothing was written."
                    .formatted(invalid));
      }
    }
    return new OtherClusters(specs);
  }

  boolean hasClusterNamed(String name) {
    return specs.values().stream().anyMatch(spec -> spec.cluster().equalsIgnoreCase(name));
  }

  /**
   * Throws if the new cluster has an instance, an Auto Scaling group or an address of another one.
   *
   * @throws IOException if the cloud denies a lookup or does not answer
   */
  void requireNothingShared(ClusterSpec added, IdLookup lookup)
      throws InvalidInputException, IOException {
    for (var entry : specs.entrySet()) {
      ClusterSpec other = entry.getValue();
      String conflict =
          " belongs to the cluster '%s' (%s); nothing was written\n"
              .formatted(other.cluster(), entry.getKey());
      Optional<String> machine =
          findShared(describeMachines(added, lookup), describeMachines(other, lookup));
      if (machine.isPresent()) {
        throw new InvalidInputException(
            machine.get()
                + conflict
                + "A node can be in only one cluster. A second service on the same nodes is a second group: add it under 'groups' in that file.");
      }
      String advice = "Two clusters would take it from each other. Choose another address.";
      Optional<String> address = findShared(describeAddresses(added), describeAddresses(other));
      if (address.isPresent()) {
        throw new InvalidInputException(address.get() + conflict + advice);
      }
      Optional<String> ip = findShared(Preflight.privateIps(added), Preflight.privateIps(other));
      if (ip.isPresent() && !areInDifferentSubnets(added, other, lookup)) {
        throw new InvalidInputException(
            "the private IP "
                + ip.get()
                + conflict
                + advice
                + " The same IP is accepted only if the account shows that the nodes are in different subnets.");
      }
    }
  }

  /** Returns the first entry of both lists. Equal placeholders may stand for different IDs. */
  private static Optional<String> findShared(List<String> first, List<String> second) {
    return first.stream()
        .filter(entry -> second.contains(entry) && !entry.contains(Placeholders.FILL_IN))
        .findFirst();
  }

  private static List<String> describeMachines(ClusterSpec spec, IdLookup lookup) {
    List<String> machines = new ArrayList<>();
    for (PoolSpec pool : spec.pools()) {
      machines.add("the Auto Scaling group " + pool.autoScalingGroup());
    }
    Stream.concat(
            spec.nodes().stream().flatMap(node -> Stream.ofNullable(node.instance())),
            spec.pools().stream().flatMap(pool -> lookup.listMembers(pool).stream()))
        .forEach(instance -> machines.add("the instance " + instance));
    return machines;
  }

  /** Describes the addresses that the spec alone identifies. A private IP also needs its subnet. */
  private static List<String> describeAddresses(ClusterSpec spec) {
    return spec.addresses()
        .flatMap(address ->
            switch (address) {
              case Address.ElasticIp ip -> Stream.of("the Elastic IP " + ip.allocation());
              case Address.PublicIp ip -> Stream.of("the public IP " + ip.id());
              case Address.Route route ->
                  route.tables().stream()
                      .map(table -> "the route to " + route.destination() + " in " + table);
              case Address.PrivateIp _ -> Stream.<String>empty();
            })
        .toList();
  }

  /** Returns false also if the subnets of either cluster are unknown. */
  private static boolean areInDifferentSubnets(
      ClusterSpec first, ClusterSpec second, IdLookup lookup) throws IOException {
    Set<String> firstSubnets = lookup.findSubnets(first);
    Set<String> secondSubnets = lookup.findSubnets(second);
    return !firstSubnets.isEmpty()
        && !secondSubnets.isEmpty()
        && Collections.disjoint(firstSubnets, secondSubnets);
  }
}

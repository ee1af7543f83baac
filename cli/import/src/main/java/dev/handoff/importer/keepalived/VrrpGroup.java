package dev.handoff.importer.keepalived;

import dev.handoff.events.spec.ServiceType.Systemd;
import dev.handoff.importer.draft.Field;
import dev.handoff.importer.draft.ImportedNames;
import dev.handoff.importer.draft.ImportedPrograms;
import dev.handoff.importer.draft.KnownServer;
import dev.handoff.importer.draft.LinkDraft;
import dev.handoff.importer.draft.NodeInterface;
import dev.handoff.importer.draft.Quoting;
import dev.handoff.importer.draft.Remark.Kind;
import dev.handoff.importer.draft.Remarks;
import dev.handoff.importer.model.MalformedConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** One group of the spec: a VRRP instance, or the instances of a sync group, on all nodes. */
final class VrrpGroup {
  private final String name;
  private final Remarks remarks;
  private final VrrpAddresses addresses;
  private final VrrpChecks checks;
  private final NotifyScripts scripts;
  private final Map<String, Role> roles = new LinkedHashMap<>();

  private long preemptDelaySeconds;
  private double advertSeconds;

  private record Role(Directive instance, int priority, boolean master, boolean preempts) {}

  VrrpGroup(String name, Remarks remarks, Source.Finder finder) {
    this.name = name;
    this.remarks = remarks;
    this.addresses = new VrrpAddresses(name, remarks);
    this.checks = new VrrpChecks(remarks, finder);
    this.scripts = new NotifyScripts(addresses, remarks, finder);
  }

  String name() {
    return name;
  }

  /** Returns the longest {@code preempt_delay} of the group's instances; zero: none has one. */
  Duration preemptDelay() {
    return Duration.ofSeconds(preemptDelaySeconds);
  }

  /**
   * Returns how long the owner may be silent. A user who has raised {@code advert_int} above its
   * default of 1 s keeps VRRP's tolerance of three adverts.
   */
  Duration toleratedPause() {
    return advertSeconds > 1
        ? Duration.ofMillis(10 * Math.round(advertSeconds * 100)).multipliedBy(3)
        : LinkDraft.DEFAULT_PAUSE;
  }

  VrrpChecks checks() {
    return checks;
  }

  boolean usesOci() {
    return addresses.usesOci();
  }

  /**
   * Adds an instance of a node's configuration.
   *
   * @param synced whether it is in a sync group that does not allow weights
   */
  void addInstance(String node, Directive conf, Directive instance, boolean synced)
      throws MalformedConfigurationException {
    addBlock(conf, instance, synced || instance.number("priority", 100) == 255);
    instance.items("virtual_ipaddress").forEach(ip -> addresses.add(conf, instance, ip));
    instance.items("virtual_ipaddress_excluded").forEach(ip -> addresses.add(conf, instance, ip));
    boolean master = instance.value("state", "BACKUP").equals("MASTER");
    List<Directive> nopreempt = instance.take("nopreempt");
    instance.take("preempt");
    // keepalived allows fractions of a second, and at most 1000 s.
    String delay = instance.value("preempt_delay", "0");
    if (delay.matches("[0-9]{1,4}(\\.[0-9]+)?")) {
      preemptDelaySeconds = Math.max(preemptDelaySeconds, Math.round(Double.parseDouble(delay)));
    }
    if (master && !nopreempt.isEmpty()) {
      remarks.add(
          Kind.CHANGED,
          nopreempt.getFirst(),
          "nopreempt",
          "it applies here, although keepalived needs state BACKUP for it");
    }
    Role role =
        new Role(
            instance,
            Math.clamp((long) instance.number("priority", 100), 1, 255),
            master,
            nopreempt.isEmpty());
    Role known = roles.putIfAbsent(node, role);
    if (known != null
        && (known.priority() != role.priority() || known.preempts() != role.preempts())) {
      remarks.add(
          Kind.CHANGED,
          instance,
          instance.word(1),
          "its group has the priority and the preemption of " + known.instance().word(1));
    }
    for (Directive line : instance.take("advert_int")) {
      if (line.word(1).matches("[0-9]{0,3}\\.[0-9]+|[0-9]{1,3}")) {
        advertSeconds = Math.max(advertSeconds, Double.parseDouble(line.word(1)));
      } else {
        remarks.add(
            Kind.CHANGED,
            line,
            "advert_int",
            "it is not a number of seconds, so the default applies");
      }
    }
  }

  /**
   * Adds the checks and scripts of an instance or a sync group.
   *
   * @param fixedPriority whether keepalived ignores the block's weighted scripts
   */
  void addBlock(Directive conf, Directive block, boolean fixedPriority)
      throws MalformedConfigurationException {
    remarks.about(name);
    checks.read(conf, block, fixedPriority);
    scripts.read(conf, block);
  }

  /**
   * Returns the group's fields; empty if it has no resources.
   *
   * @param nodes all nodes of the spec, each with its configuration if that was given
   */
  List<Field> fields(
      ImportedNames names,
      NodeInterface shared,
      ImportedPrograms programs,
      Map<String, Optional<Directive>> nodes) {
    remarks.about(name);
    NotifyScripts.Units named = scripts.convert();
    addresses.bindElasticIps(nodes);
    addresses.compare(roles.size(), shared);
    List<Role> ranked =
        roles.values().stream().sorted(Comparator.comparingInt(role -> -role.priority())).toList();
    Role first = ranked.getFirst();
    checks.reportPartial(ranked.size());
    NotifyScripts.Units units =
        new NotifyScripts.Units(
            claim(named.onOwner(), programs, first.instance()),
            claim(named.everywhere(), programs, first.instance()));
    List<Field> keys = new ArrayList<>(checks.follows());
    Map<String, List<Field>> services = services(units);
    int gap = ranked.size() > 1 ? first.priority() - ranked.get(1).priority() : 0;
    // A check may fail on every backup if it needs something that only the owner has.
    boolean mayBan =
        ranked.getLast().preempts() && named.onOwner().isEmpty() && !checks.mention(addresses::has);
    checks.convertWeights(name, gap, mayBan, names);
    checks
        .whyNoneMoves(gap, first.preempts())
        .ifPresent(why ->
            remarks.add(
                Kind.REVIEW,
                first.instance(),
                name,
                "its checks can never move it: "
                    + why
                    + ". If a failure should, remove that check's weight and import again"));
    Map<String, List<Field>> resources = new LinkedHashMap<>();
    BiConsumer<String, List<Field>> add =
        (id, fields) -> resources.put(names.allocate(id, 0), fields);
    remarks.in(first.instance().file());
    // A check before the addresses bars even the last node, as keepalived's FAULT state does.
    // A weight never did, so a weighted check comes after them.
    checks.services(false).forEach(add);
    addresses
        .resources()
        .forEach(fields ->
            resources.put(names.generated(name + "-" + fields.getFirst().yaml()), fields));
    services.forEach(add);
    checks.services(true).forEach(add);
    if (addresses.resources().isEmpty()) {
      remarks.add(Kind.LEFT_OUT, first.instance(), name, "no address was found for it: add one");
    }
    if (resources.isEmpty()) {
      return List.of();
    }
    names.put(name, new ImportedNames.Named(name, name, -1));
    keys.add(Field.of("resource-stickiness", first.preempts() ? "0" : "INFINITY"));
    keys.add(Field.of("resources", resources));
    return keys;
  }

  /** Returns the units that no earlier group has, and reports the others. */
  private Set<String> claim(Set<String> units, ImportedPrograms programs, Directive instance) {
    Set<String> own = new LinkedHashSet<>();
    for (String unit : units) {
      programs
          .claim(new Systemd(unit), name)
          .ifPresentOrElse(
              first ->
                  remarks.add(
                      Kind.LEFT_OUT,
                      instance,
                      "the unit " + unit,
                      ImportedPrograms.whyLeftOut(first)),
              () -> own.add(unit));
    }
    return own;
  }

  private Map<String, List<Field>> services(NotifyScripts.Units units) {
    Map<String, List<Field>> services = new LinkedHashMap<>();
    for (String unit : units.everywhere()) {
      services.put(unit, convertUnit(unit, true));
    }
    for (String unit : units.onOwner()) {
      services.put(unit, convertUnit(unit, false));
    }
    return services;
  }

  private List<Field> convertUnit(String unit, boolean everywhere) {
    List<Field> fields =
        new ArrayList<>(List.of(Field.of("type", "systemd"), Field.of("unit", Quoting.yaml(unit))));
    fields.addAll(everywhere ? List.of(Field.of("runs", "everywhere")) : checks.monitorsOf(unit));
    KnownServer server = KnownServer.of(unit);
    server.startTimeout().ifPresent(timeout -> fields.add(Field.of("start-timeout", timeout)));
    server
        .stopTimeout(everywhere)
        .ifPresent(timeout -> fields.add(Field.of("stop-timeout", timeout)));
    return fields;
  }

  /**
   * Returns the group's location on a node, scored by its priority there.
   *
   * @param configured false for a peer whose configuration was not given
   */
  String location(String node, boolean configured) {
    Role role = roles.get(node);
    Role other = roles.values().iterator().next();
    String score =
        role != null
            ? "" + role.priority()
            : configured ? "-INFINITY" : "" + (other.priority() + (other.master() ? -1 : 1));
    return "{type: location, group: %s, node: %s, score: %s}"
        .formatted(Quoting.yaml(name), Quoting.yaml(node), score);
  }
}

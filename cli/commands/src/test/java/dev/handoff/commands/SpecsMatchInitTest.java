package dev.handoff.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.handoff.config.SpecReader;
import dev.handoff.config.SpecResult;
import dev.handoff.events.spec.ClusterSpec;
import dev.handoff.events.spec.GroupSpec;
import dev.handoff.events.spec.Service;
import dev.handoff.events.spec.ServiceType;
import dev.handoff.importer.Importer;
import dev.handoff.importer.draft.ImportResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The recipes, the README, the tutorial and the import have the settings that {@code init} writes.
 * The benchmarks measure the recipes, so their results also apply to a generated spec.
 */
final class SpecsMatchInitTest {

  private static final Path EXAMPLES = Path.of("../../infra/examples");
  private static final String HAPROXY = "elastic-ip --service haproxy --port 80";
  private static final String NGINX = "elastic-ip --service nginx --port 80";
  private static final String PRIVATE_IP = "private-ip --ip 10.0.1.50/24 --service ";
  private static final String TUNNEL =
      "elastic-ip --route 192.168.50.0/24 --tunnel-check 192.168.50.1:443,192.168.50.2:443 --tunnel-client 10.0.9.10 --service ";

  /**
   * A spec that the manual shows.
   *
   * @param options the options of {@code init} from the value of {@code --address} on
   * @param differences the settings that differ deliberately, in alphabetical order
   */
  record Shown(String file, String options, String differences) {}

  static final List<Shown> SHOWN =
      List.of(
          new Shown("../../README.md", HAPROXY, ""),
          new Shown("../../docs/handbook/init.md", "elastic-ip --service haproxy --port 8080", ""),
          new Shown("../../docs/get-started/aws.md", NGINX, ""),
          new Shown("haproxy/cluster.yaml", HAPROXY, ""),
          new Shown("haproxy/private-ip.yaml", PRIVATE_IP + "haproxy --port 80", ""),
          new Shown("haproxy-active-active/cluster.yaml", "elastic-ip --service haproxy", ""),
          new Shown("unbound/cluster.yaml", PRIVATE_IP + "unbound", ""),
          new Shown("patroni/cluster.yaml", PRIVATE_IP + "patroni", ""),
          new Shown("redis/cluster.yaml", PRIVATE_IP + "redis-server --elected-by sentinel", ""),
          new Shown("nat/cluster.yaml", "nat-gateway", ""),
          new Shown("wireguard/cluster.yaml", TUNNEL + "wg-quick@wg0 --port 51820", ""),
          new Shown("strongswan/cluster.yaml", TUNNEL + "strongswan --port 4500", ""),
          // The recipe has a mount beside the server, which init does not write.
          new Shown(
              "shared-disk/cluster.yaml",
              PRIVATE_IP + "postgresql@17-main --elected-by none",
              "backup-check monitor order runs start-timeout stop-timeout thresholds type"),
          // The recipe is a relay. Another Postfix may be writing to mailboxes when it is killed.
          new Shown("postfix/cluster.yaml", PRIVATE_IP + "postfix", "order stop-timeout"),
          // The recipe shows a server that runs only on the owner, and brings its own nginx.conf.
          new Shown(
              "nginx/cluster.yaml",
              NGINX,
              "backup-check monitor overlap runs stop-timeout thresholds"));

  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @FieldSource("SHOWN")
  void aShownSpecDiffersOnlyWhereItIsMeantTo(Shown shown) throws IOException {
    String text = Files.readString(EXAMPLES.resolve(shown.file()));
    String yaml = text.replaceFirst("(?s)^.*?```yaml\n([^`]*\ngroups:[^`]*)```.*", "$1");

    assertEquals(shown.differences(), findDifferences(yaml, shown.options()));
  }

  @Test
  void everyRecipeIsCompared() throws IOException {
    try (Stream<Path> folders = Files.list(EXAMPLES)) {
      assertEquals(
          List.of(),
          folders
              .filter(recipe -> Files.exists(recipe.resolve("setup.sh")))
              .map(recipe -> recipe.getFileName() + "/cluster.yaml")
              .filter(file -> SHOWN.stream().noneMatch(shown -> shown.file().equals(file)))
              .toList());
    }
  }

  @Test
  void aSpecFromKeepalivedDiffersOnlyInWhatItsSourceDecides() throws IOException {
    String yaml =
        importSpec(
            """
            vrrp_instance web {
              virtual_ipaddress { 10.0.1.50/24 }
              notify_master "systemctl start haproxy"
              notify_backup "systemctl start haproxy"
            }
            """);

    assertEquals("monitor thresholds", findDifferences(yaml, PRIVATE_IP + "haproxy"));
  }

  @Test
  void aSpecFromPacemakerDiffersOnlyInWhatItsSourceDecides() throws IOException {
    String yaml =
        importSpec(
            """
            primitive ip IPaddr2 params ip=10.0.1.50 cidr_netmask=24
            primitive lb systemd:haproxy op monitor interval=5s op start timeout=30s op stop timeout=30s
            group web ip lb
            """);

    assertEquals(
        "monitor options runs start-timeout stop-timeout thresholds",
        findDifferences(yaml, PRIVATE_IP + "haproxy"));
  }

  private String importSpec(String configuration) throws IOException {
    Path file = Files.writeString(folder.resolve("configuration"), configuration);
    ImportResult result = new Importer(file.toString(), "spec", null).read(file);
    return assertInstanceOf(ImportResult.Imported.class, result).spec();
  }

  /** Returns the names of the settings in which a spec differs from that of {@code init}. */
  private String findDifferences(String yaml, String options) {
    ClusterSpec spec =
        assertInstanceOf(SpecResult.Valid.class, SpecReader.read("spec", yaml)).spec();
    String line =
        "--offline --cloud aws --node a,b --cluster %s --address %s"
            .formatted(spec.groups().getFirst().name(), options);
    Map<String, Object> written =
        collectSettings(InitRun.of(Map.of(), folder.resolve("project"), line).spec());
    return collectSettings(spec).entrySet().stream()
        .filter(setting -> !Objects.equals(setting.getValue(), written.get(setting.getKey())))
        .map(Map.Entry::getKey)
        .collect(Collectors.joining(" "));
  }

  /** Returns the settings of the cluster and its first group, without resource names and IDs. */
  private static Map<String, Object> collectSettings(ClusterSpec spec) {
    GroupSpec group = spec.groups().getFirst();
    Map<String, Object> settings = new TreeMap<>();
    settings.put("beat-and-link", spec.beat());
    settings.put("fencing", List.of(spec.fence(), spec.selfFencing()));
    settings.put("limits", spec.limits());
    settings.put("options", spec.options());
    settings.put("probes", spec.probes());
    settings.put("order", group.resources().stream().map(Object::getClass).toList());
    settings.put("overlap", group.overlap());
    settings.put("outside-check", Optional.ofNullable(group.outside()));
    Map<String, Function<Service, Object>> ofService =
        Map.of(
            "type", Service::kind,
            "monitor", Service::monitors,
            "start-timeout", Service::startTimeout,
            "stop-timeout", Service::stopTimeout,
            "runs", Service::runs,
            "backup-check", Service::backupCheck,
            "thresholds", service -> group.options(service.name()));
    List<Service> servers =
        group.services().stream()
            .filter(service -> !(service.kind() instanceof ServiceType.InterfaceAddress))
            .toList();
    ofService.forEach((key, value) -> settings.put(key, servers.stream().map(value).toList()));
    return settings;
  }
}

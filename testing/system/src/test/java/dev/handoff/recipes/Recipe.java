package dev.handoff.recipes;

import dev.handoff.testbed.AwsAccount;
import dev.handoff.testbed.Host;
import dev.handoff.testbed.TestBed;
import dev.handoff.testbed.VirtualMachine;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the test bed must know about a recipe besides its files: who its clients are, and how its
 * server fails. The folder has the spec, a {@code setup.sh} for the nodes, the files which that
 * installs, and perhaps an {@code allow.yaml} for the beacon.
 */
enum Recipe {
  HAPROXY("haproxy/cluster.yaml", "haproxy", Host.INTERNET, AwsAccount.ELASTIC_IP),

  HAPROXY_PRIVATE_IP("haproxy/private-ip.yaml", "haproxy", Host.CLIENTS, "10.0.1.50"),

  /**
   * Not in the manual: the nodes of the private IP's recipe, with the spec of {@link ImportedPair}.
   */
  HAPROXY_IMPORTED("haproxy/private-ip.yaml", "haproxy", Host.CLIENTS, "10.0.1.50") {
    @Override
    List<Event> events() {
      return List.of(Event.POWER_LOSS);
    }

    // The nodes keep their packages. keepalived does not start without its configuration.
    @Override
    String packagesOfTheBed() {
      return KeepalivedTool.PACKAGES;
    }

    @Override
    Map<String, String> prepare(TestBed bed, RecipeFiles files)
        throws IOException, InterruptedException {
      for (VirtualMachine node : bed.nodes()) {
        node.write("/etc/keepalived/check", Resources.read("keepalived/check"));
        node.sh("chmod 755 /etc/keepalived/check");
      }
      return Map.of();
    }
  },

  HAPROXY_ACTIVE_ACTIVE(
      "haproxy-active-active/cluster.yaml", "haproxy", Host.INTERNET, AwsAccount.ELASTIC_IP) {
    @Override
    List<String> servers() {
      return List.of(AwsAccount.ELASTIC_IP, AwsAccount.SECOND_ELASTIC_IP);
    }
  },

  NGINX("nginx/cluster.yaml", "nginx", Host.INTERNET, AwsAccount.ELASTIC_IP) {
    @Override
    List<Event> events() {
      Stream<Event> more = Stream.of(Event.MOVE_WITHOUT_DOWNLOAD, Event.MOVE_WHILE_EC2_IS_DOWN);
      return Stream.concat(Event.USUAL.stream(), more).toList();
    }
  },

  UNBOUND("unbound/cluster.yaml", "unbound", Host.CLIENTS, "10.0.1.50") {
    @Override
    Protocol protocol() {
      return Protocol.DNS;
    }
  },

  /**
   * The kernel is the server here. It "crashes" by losing its rules for good, and "hangs" by a
   * firewall.
   */
  NAT("nat/cluster.yaml", "handoff-nat", Host.CLIENTS, Host.INTERNET.primary()) {
    @Override
    String crash() {
      return "systemctl stop handoff-nat; nft flush ruleset";
    }

    @Override
    String hang() {
      return "nft 'table inet site { chain wall { type filter hook forward priority 9; drop; }; }'";
    }

    @Override
    String repair() {
      return "nft 'add table inet site; delete table inet site'; systemctl restart handoff-nat";
    }
  },

  WIREGUARD("wireguard/cluster.yaml", "wg-quick@wg0", Host.CLIENTS, Host.SITE) {
    // On a real node, WireGuard is in the kernel, and has no process that could crash or hang.
    @Override
    List<Event> events() {
      return List.of(Event.POWER_LOSS, Event.REBOOT, Event.MOVE, Event.STANDBY);
    }

    @Override
    String packagesOfTheBed() {
      return "wireguard-go";
    }

    @Override
    Map<String, String> prepare(TestBed bed, RecipeFiles files)
        throws IOException, InterruptedException {
      VirtualMachine site = FarEnd.boot(bed, Host.INTERNET, files.packages());
      String own = site.sh("wg genkey");
      String far = site.sh("wg genkey");
      site.write(
          "/etc/wireguard/wg0.conf",
          """
          [Interface]
          PrivateKey = %s
          ListenPort = 51820
          [Peer]
          PublicKey = %s
          AllowedIPs = 10.255.0.1/32, 10.0.0.0/16
          """
              .formatted(far, site.sh("echo " + own + " | wg pubkey")));
      site.sh("systemctl start wg-quick@wg0");
      return Map.of(
          "KEY-OF-THE-GATEWAY",
          own,
          "PUBLIC-KEY-OF-THE-SITE",
          site.sh("echo " + far + " | wg pubkey"));
    }
  },

  STRONGSWAN("strongswan/cluster.yaml", "strongswan", Host.CLIENTS, Host.SITE) {
    // On a real node, the kernel carries the packets, and goes on while charon hangs.
    @Override
    List<Event> events() {
      return List.of(Event.CRASH, Event.POWER_LOSS, Event.REBOOT, Event.MOVE, Event.STANDBY);
    }

    @Override
    String packagesOfTheBed() {
      return "libcharon-extra-plugins";
    }

    @Override
    Map<String, String> prepare(TestBed bed, RecipeFiles files)
        throws IOException, InterruptedException {
      VirtualMachine site = FarEnd.boot(bed, Host.INTERNET, files.packages());
      // The site has the same file with the two sides exchanged, and only answers.
      site.write(
          "/etc/swanctl/conf.d/gateway.conf",
          files
              .read("swanctl.conf")
              .replaceAll(".*(remote_addrs|start_action|dpd_action).*", "")
              .replaceAll("\\blocal(_ts)?\\b", "far$1")
              .replaceAll("\\bremote(_ts)?\\b", "local$1")
              .replaceAll("\\bfar(_ts)?\\b", "remote$1"));
      for (VirtualMachine machine : Stream.concat(Stream.of(site), bed.nodes().stream()).toList()) {
        machine.sh(
            "sed -i 's/load = no/load = yes/' /etc/strongswan.d/charon/kernel-libipsec.conf");
      }
      site.sh("systemctl restart strongswan");
      return Map.of();
    }
  },

  PATRONI("patroni/cluster.yaml", "patroni", Host.CLIENTS, "10.0.1.50") {
    @Override
    Protocol protocol() {
      return Protocol.SQL_WRITE;
    }

    @Override
    List<Event> events() {
      return List.of(
          Event.SWITCHOVER,
          Event.KILLED_PRIMARY,
          Event.LOST_ETCD,
          Event.PARTITION,
          Event.POWER_LOSS);
    }

    @Override
    Optional<Database.Kind> database() {
      return Optional.of(Database.Kind.PATRONI);
    }
  },
  REDIS("redis/cluster.yaml", "redis-server", Host.CLIENTS, "10.0.1.50") {
    @Override
    Protocol protocol() {
      return Protocol.REDIS_WRITE;
    }

    @Override
    List<Event> events() {
      return List.of(Event.SWITCHOVER, Event.KILLED_PRIMARY, Event.PARTITION, Event.POWER_LOSS);
    }

    @Override
    Optional<Database.Kind> database() {
      return Optional.of(Database.Kind.REDIS);
    }
  },
  /** {@link SharedDiskCase} has its further events, and judges them by the disk and the rows. */
  SHARED_DISK("shared-disk/cluster.yaml", "postgresql@*", Host.CLIENTS, "10.0.1.50") {
    @Override
    Protocol protocol() {
      return Protocol.SQL_WRITE;
    }

    @Override
    List<Event> events() {
      return List.of(Event.POWER_LOSS, Event.REBOOT, Event.MOVE);
    }

    @Override
    String packagesOfTheBed() {
      return "haproxy";
    }

    @Override
    Map<String, String> prepare(TestBed bed, RecipeFiles files)
        throws IOException, InterruptedException {
      bed.attachSharedDisk("/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_vol0aaa");
      for (VirtualMachine node : bed.nodes()) {
        new RecipeFiles(HAPROXY, files.build(), files.suite()).setUp(node, Map.of());
      }
      return Map.of();
    }
  },
  /** Debian 12 has the server in another unit than Debian 13. */
  POSTFIX(
      "postfix/cluster.yaml",
      "$(systemctl is-active -q postfix@- && echo postfix@- || echo postfix)",
      Host.CLIENTS,
      "10.0.1.50") {
    @Override
    Protocol protocol() {
      return Protocol.SMTP;
    }
  },
  /** Not in the manual: an exclusive server that waits for its requests when it is stopped. */
  GRACEFUL_SERVER(
      "../../testing/system/src/test/resources/dev/handoff/recipes/graceful-server/cluster.yaml",
      "",
      Host.CLIENTS,
      "10.0.1.50") {
    @Override
    Protocol protocol() {
      return Protocol.SLOW_UPLOAD;
    }

    @Override
    List<Event> events() {
      return List.of(Event.MOVE);
    }
  };

  /** The spec's path below {@code infra/examples}. */
  final String spec;

  @SuppressWarnings("ImmutableEnumChecker") // Host copies its list
  final Host client;

  private final String unit;
  private final String server;

  Recipe(String spec, String unit, Host client, String server) {
    this.spec = spec;
    this.unit = unit;
    this.client = client;
    this.server = server;
  }

  /** Returns the addresses that the clients ask. Events strike the node behind the first. */
  List<String> servers() {
    return List.of(server);
  }

  /** Returns the recipe that keepalived runs for comparison, if there is one. */
  Optional<Recipe> keepalivedCounterpart() {
    return switch (this) {
      case HAPROXY -> Optional.of(HAPROXY);
      case HAPROXY_PRIVATE_IP, HAPROXY_IMPORTED -> Optional.of(HAPROXY_PRIVATE_IP);
      default -> Optional.empty();
    };
  }

  /** Returns whether connections only pass through the node, so that they can survive a move. */
  boolean isGateway() {
    return this == NAT || this == WIREGUARD || this == STRONGSWAN;
  }

  Protocol protocol() {
    return Protocol.HTTP;
  }

  List<Event> events() {
    return Event.USUAL;
  }

  /** Returns the database whose primary the address follows, if there is one. */
  Optional<Database.Kind> database() {
    return Optional.empty();
  }

  String crash() {
    return "systemctl kill --signal=KILL " + unit;
  }

  String hang() {
    return "systemctl kill --signal=STOP " + unit;
  }

  /** Returns a script that undoes what is left of a crash or a hang. */
  String repair() {
    return "systemctl kill --signal=CONT " + unit + " || :";
  }

  /** The bed's kernel may have neither WireGuard nor ESP, so both run in user space there. */
  String packagesOfTheBed() {
    return "";
  }

  /** Sets up what the recipe expects to exist, and returns values for its files' placeholders. */
  Map<String, String> prepare(TestBed bed, RecipeFiles files)
      throws IOException, InterruptedException {
    return Map.of();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

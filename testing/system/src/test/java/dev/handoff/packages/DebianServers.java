package dev.handoff.packages;

/** Debian's databases, proxies and Docker, with the tools that update and restart them. */
public final class DebianServers {

  public static final String PACKAGES =
      "libpam-systemd kmod psmisc busybox-static needrestart resource-agents"
          + " mariadb-server postgresql redis-server haproxy nginx ^docker(.io|-cli)$";

  /** A script for the disk, after which Docker leaves the network alone. */
  public static final String PREPARE =
      """
      mkdir -p /etc/docker
      echo '{"bridge": "none", "iptables": false, "ip6tables": false, "ip-forward": false, "storage-driver": "vfs"}' >/etc/docker/daemon.json
      """;

  private DebianServers() {}
}

# PostgreSQL on a disk that is attached to both nodes, beside HAProxy. Both nodes are in the
# subnet 10.0.1.0/24.
cluster: shop
link: {}
# Power off an owner that is unreachable or cannot unmount the disk, before the backup mounts it.
fence: stop

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}

groups:
  db:
    resources:
      db-address: {type: private-ip, address: 10.0.1.50, prefix: 24}
      # A longer unmount counts as failed. Keep this short, because a shutdown waits for half of it.
      disk: {type: systemd, unit: var-lib-postgresql.mount, stop-timeout: 6s}
      postgresql:
        type: systemd
        # On Debian 12, the unit is postgresql@15-main.
        unit: postgresql@17-main
        monitor: {command: [/usr/bin/pg_isready, -h, 127.0.0.1, -p, "5432"]}
        # The start after a failover includes the crash recovery.
        start-timeout: 5m
        stop-timeout: 60s

  web:
    resources:
      web-address: {type: private-ip, address: 10.0.1.51, prefix: 24}
      haproxy:
        type: systemd
        unit: haproxy
        monitor: {haproxy: {}, interval: 1s}
        start-timeout: 20s
        stop-timeout: 500ms
        runs: everywhere
        migration-threshold: 1
    outside-check: {tcp: 80}

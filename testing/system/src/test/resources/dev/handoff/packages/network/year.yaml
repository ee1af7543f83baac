# Debian's servers in one group. A single counted failure would move it.
cluster: web
heartbeat: {interval: 1s, timeout: 15s}
self-fencing: {do: ignore}
fence: none
limits: {max-moves: 100, window: 1h}
defaults: {resource-stickiness: 200, migration-threshold: 1}
nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}
groups:
  front:
    resources:
      vip: {type: private-ip, address: 10.0.1.100, prefix: 24}
      postgresql:
        type: systemd
        unit: POSTGRESQL
        start-timeout: 60s
        stop-timeout: 30s
        monitor: {interval: 2s, timeout: 20s}
      mariadb:
        type: systemd
        unit: mariadb
        start-timeout: 60s
        stop-timeout: 30s
        monitor: [{interval: 2s, timeout: 20s}, {tcp: 3306, interval: 10s}]
      redis:
        type: systemd
        unit: redis-server
        start-timeout: 60s
        stop-timeout: 30s
        monitor: {interval: 2s, timeout: 20s}
      docker:
        type: systemd
        unit: docker
        start-timeout: 60s
        stop-timeout: 30s
        monitor: {interval: 2s, timeout: 20s}
      nginx:
        type: systemd
        unit: nginx
        start-timeout: 60s
        stop-timeout: 30s
        monitor: {interval: 2s, timeout: 20s}
      haproxy:
        type: systemd
        unit: haproxy
        start-timeout: 60s
        stop-timeout: 30s
        monitor: {interval: 2s, timeout: 20s}

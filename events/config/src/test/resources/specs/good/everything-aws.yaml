# Every key that a cluster on AWS can have, none with its default.
cluster: Everything-1
heartbeat:
  interval: 250ms
  timeout: 90s
self-fencing:
  after: 1s
  do: reboot
link: {port: 7000, interval: 100ms, timeout: 500ms}
fence: stop
limits:
  max-moves: 5
  window: 2d
symmetric-cluster: false
stop-all-resources: true
defaults:
  resource-stickiness: INFINITY
  migration-threshold: 3
  failure-timeout: 10m
  start-failure-is-fatal: false
nodes:
  node.one:
    instance: i-1
    interface: eni-1
    attributes: {zone: a, rack: 7, spare: false}
  node_two: {instance: i-2, interface: eni-2}
groups:
  addresses:
    priority: 10
    resource-stickiness: -5
    migration-threshold: INFINITY
    failure-timeout: 1h
    target-role: stopped
    managed: false
    overlap: true
    resources:
      eip: {type: elastic-ip, allocation: eipalloc-1, private-ip: 10.0.0.7}
      eip2: {type: elastic-ip, allocation: eipalloc-2}
      default4: {type: route, destination: 0.0.0.0/0, tables: [rtb-1, rtb-2]}
      net6: {type: route, destination: "2001:0DB8:0:0::/32", tables: [rtb-1]}
      partners:
        type: route
        destination: pl-0123
        tables: [rtb-1]
        resource-stickiness: 7
        target-role: started
        managed: true
        critical: false
      floating: {type: private-ip, address: 10.0.0.7, prefix: 24}
  services:
    resources:
      proc:
        type: process
        command: [/usr/bin/env, "--", serve, 8080, true, on]
        environment: {PORT: 8080, DEBUG: "1", MODE: yes}
        directory: /srv
        start-timeout: 3s
        stop-timeout: 4s
        runs: everywhere
        port: 8080
      unit:
        type: systemd
        unit: httpd.service
        monitor: {interval: 1s}
        resource-stickiness: 50
        migration-threshold: 4
        failure-timeout: 2m
        target-role: stopped
        managed: false
        critical: false
      agent:
        type: ocf
        agent: heartbeat:apache
        parameters: {configfile: /etc/httpd/conf/httpd.conf, port: 80}
        monitor: {interval: 30s, timeout: 20s, on-fail: standby}
      own:
        type: command
        start: [/opt/start]
        stop: [/opt/stop, --now]
        monitor: [/opt/check, 1]
      own2:
        type: command
        start: [/opt/start]
        stop: [/opt/stop]
        monitor:
          - {tcp: "[::1]:5432", interval: 2s}
          - {command: [/opt/check], interval: 5s, timeout: 1s, on-fail: stop}
          - {command: [/opt/check2], interval: 50s, on-fail: block}
      asked:
        type: systemd
        unit: asked
        stop-timeout: 500ms
        monitor:
          - http:
              url: https://127.0.0.1/server-status?auto
              status: [200, 300-302]
              body: "(?m)^Scoreboard:"
              host: www.example.com
              tls: {verify: false, server-name: status.example.com}
            start-delay: 30s
          - {http: {url: "http://127.0.0.1/", status: 200-204}}
          - {http: {url: "http://127.0.0.1/", status: 204}}
          - {process: {pid-file: /run/asked.pid, name: asked}}
          - {process: {name: asked, at-least: 2}}
          - {process: {name: asked}}
      seen:
        type: external
        monitor: [{http: "https://localhost:8443/health?deep=1"}, {tcp: 22, on-fail: ignore}, {command: [true]}]
constraints:
  - {type: location, group: addresses, node: node.one, score: +INFINITY}
  - {type: location, group: unit, rule: "zone eq a and (rack >= 7 or not_defined spare)", score: 0}
  - {type: location, group: services, rule: date < 2030-12-01T00:00:00Z, score: -1}
  - {type: colocation, group: floating, with: services, score: -INFINITY, influence: false}
  - {type: order, first: agent, then: addresses, mandatory: false, symmetrical: false}
probes:
  pingd: {type: ping, hosts: [192.168.0.1, gateway.example.com], multiplier: 100, dampen: 0s, interval: 1m, attempts: 5}
  dns: {type: tcp, endpoints: ["10.0.0.2:53", "[::1]:22"], timeout: 1s}
  load: {type: command, command: [/opt/load, 5], interval: 1s, dampen: 0s}
  free: {type: disk, path: /var, interval: 1m}
  root: {type: disk}
  busy: {type: load, minutes: 5}
  now: {type: load}
alerts:
  topic: arn:aws-cn:sns:cn-north-1:123456789012:ops

# The optional keys, with other values than their defaults.
cluster: c
heartbeat: {interval: 3s, timeout: 2m}
link: {port: 7000, interval: 500ms, timeout: 2s}
self-fencing: {after: 6s, do: reboot}
fence: stop
limits: {max-moves: 5, window: 2h, failback-delay: 5m}
symmetric-cluster: false
stop-all-resources: true
defaults: {start-failure-is-fatal: false, when-all-fail: stop}
alerts: {topic: "arn:aws:sns:eu-central-1:123456789012:c"}
nodes:
  a: {instance: i-1, interface: eni-1, attributes: {zone: a}}
  b: {instance: i-2, interface: eni-2}
groups:
  addresses:
    priority: 10
    resource-stickiness: INFINITY
    migration-threshold: INFINITY
    failure-timeout: 1h
    target-role: stopped
    managed: false
    overlap: true
    outside-check: {tcp: 443, interval: 10s, timeout: 3s, on-fail: alert}
    resources:
      vip: {type: private-ip, address: 10.0.0.50, prefix: 24, source: true}
      eip: {type: elastic-ip, allocation: eipalloc-1, private-ip: 10.0.0.50}
      by-node: {type: elastic-ip, allocation: eipalloc-2, private-ip: {a: 10.0.0.11, b: 10.0.0.12}}
      routed: {type: route, destination: 192.168.0.1/32, tables: [rtb-1], loopback: true}
      default: {type: route, destination: 0.0.0.0/0, tables: [rtb-1], fallback: nat-1}
  services:
    resources:
      program:
        type: process
        command: [/bin/app, 8080]
        environment: {PORT: 8080, GREETING: "<grüß & \"hi\">"}
        directory: /srv
        start-timeout: 3s
        stop-timeout: 4s
        runs: everywhere
        port: 8080
      agent:
        type: ocf
        agent: "heartbeat:apache"
        parameters: {port: 80, configfile: /etc/httpd.conf}
        backup-check: [/usr/sbin/httpd, -t]
        resource-stickiness: 50
        migration-threshold: 4
        failure-timeout: 2m
        target-role: stopped
        managed: false
        critical: false
        monitor:
          - {interval: 30s, timeout: 5s, on-fail: standby, start-delay: 10s, fall: 5, retry-interval: 3s}
          - http:
              url: https://127.0.0.1/status?auto=1
              status: [200, 300-302]
              body: "^ok"
              host: www.example.com
              tls: {server-name: example.com, ca: /tls/ca.pem, certificate: /tls/c.pem, key: /tls/k.pem}
          - {http: {url: "https://127.0.0.1/", tls: {verify: false}}, on-fail: block}
      checks:
        type: external
        monitor:
          - {tcp: {server: "[::1]:22", expect: "^SSH"}}
          - {udp: {server: 3478, send: "\0\x01\xff", expect: '^\x01'}}
          - {dns: {server: 5353, name: example.com, type: MX, answer: 10 mail.example.com}}
          - {haproxy: {socket: /run/haproxy.sock}}
          - {process: {pid-file: /run/app.pid, name: app}}
          - {process: {name: app, at-least: 2}}
probes:
  gateway: {type: ping, hosts: [10.0.0.1], multiplier: 100, attempts: 5, interval: 1m, timeout: 3s, dampen: 0s}
  resolver: {type: tcp, endpoints: ["10.0.0.2:53"], multiplier: 10}
  ready: {type: command, command: [/bin/ready], result: exit-code, same-everywhere: true}
  free: {type: disk, path: /var}
  busy: {type: load, minutes: 5}
constraints:
  - {type: location, group: addresses, node: a, score: 0}
  - {type: location, group: services, rule: "zone != string 1 and busy <= 4", score: 0}
  - {type: colocation, group: addresses, with: services, score: 100, influence: false}
  - {type: order, first: services, then: addresses, mandatory: false, symmetrical: false}

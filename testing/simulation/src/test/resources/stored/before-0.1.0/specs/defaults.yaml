# Each type of resource, check, probe and constraint, with only its required keys.
cluster: c
nodes:
  a: {interface: eni-1}
  b: {interface: eni-2}
groups:
  addresses:
    outside-check: {tcp: 80}
    resources:
      eip: {type: elastic-ip, allocation: eipalloc-1}
      route: {type: route, destination: 0.0.0.0/0, tables: [rtb-1]}
      vip: {type: private-ip, address: 10.0.0.50}
  services:
    resources:
      unit: {type: systemd, unit: httpd}
      program: {type: process, command: [/bin/app]}
      agent: {type: ocf, agent: "heartbeat:Dummy"}
      script: {type: command, start: [/bin/start], stop: [/bin/stop], monitor: [/bin/check]}
      requests:
        type: external
        monitor:
          - {http: "http://127.0.0.1/"}
          - {http: {url: "http://127.0.0.1/long"}}
          - {http: ["http://example.com/", "http://example.org/"]}
          - {tcp: 80}
          - {tcp: {server: 81}}
          - {tcp: ["example.com:443", "example.org:443"]}
          - {udp: {server: 3478, send: ping}}
          - {dns: {name: example.com}}
      local:
        type: external
        monitor:
          - {haproxy: {}}
          - {command: [/bin/check]}
          - {process: {pid-file: /run/app.pid}}
          - {process: {name: app}}
  database:
    follows: {command: [/bin/is-primary]}
    resources:
      primary: {type: private-ip, address: 10.0.0.51}
probes:
  gateway: {type: ping, hosts: [10.0.0.1]}
  resolver: {type: tcp, endpoints: ["10.0.0.2:53"]}
  release: {type: command, command: [/bin/release]}
  free: {type: disk}
  busy: {type: load}
constraints:
  - {type: location, group: services, node: a, score: 50}
  - {type: location, group: services, rule: "not_defined gateway or (defined free and free < 5)", score: -INFINITY}
  - {type: location, group: services, rule: "date in_range 2030-01-01T00:00:00Z to 2030-01-02T00:00:00Z", score: 1}
  - {type: colocation, group: addresses, with: services, score: INFINITY}
  - {type: order, first: services, then: addresses}

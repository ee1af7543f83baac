# Values that the reader computes from other keys, or converts to a canonical form.
cluster: c
heartbeat: {interval: 1s}
link: {interval: 100ms}
defaults: {resource-stickiness: 7, migration-threshold: 5, failure-timeout: 1h}
nodes:
  b: {interface: eni-2, attributes: {zone: b, release: 1.2.3, rack: 7}}
  a: {interface: eni-1}
groups:
  web:
    migration-threshold: 4
    outside-check: {http: "http://example.com/", interval: 30s}
    resources:
      six: {type: private-ip, address: "2001:DB8:0:0::0010", prefix: 64}
      route: {type: route, destination: "2001:0DB9:0:0::/32", tables: [rtb-2, rtb-1], resource-stickiness: 7}
      unit:
        type: systemd
        unit: httpd
        failure-timeout: 120s
        monitor:
          - {tcp: 80, interval: 1s}
          - {tcp: 81, interval: 1m}
          - {tcp: ["example.com:443"], fall: 1, start-delay: 0s}
          - {process: {name: httpd}, fall: 2}
      # The reader adds the agent's own monitor, based on the monitors that are written.
      agent: {type: ocf, agent: "heartbeat:Dummy", monitor: {tcp: 82}}
      slow-agent:
        type: ocf
        agent: "heartbeat:Delay"
        monitor: {tcp: 83, interval: 1m, timeout: 40s, start-delay: 30s, on-fail: stop}
      ignored-agent: {type: ocf, agent: "heartbeat:apache", monitor: {tcp: 84, on-fail: ignore}}
      script:
        type: command
        start: [/bin/start]
        stop: [/bin/stop]
        monitor: [{command: [/bin/first]}, {command: [/bin/second]}]
probes:
  fast: {type: command, command: [/bin/probe], interval: 1s, result: output}
constraints:
  - {type: location, group: unit, rule: "zone eq b and rack >= 7 and release > 1.2.0", score: +INFINITY}
  - {type: location, group: web, rule: "date < 2030-01-01T00:00:00Z or date > 2031-01-01T00:00:00Z", score: 1}

# The shape of a load balancer pair: an Elastic IP in front, a worker behind it.
cluster: web
heartbeat: {interval: 2s, timeout: 8s}
self-fencing: {after: 4s, do: stop}
fence:     none
limits:    {max-moves: 3, window: 1h}
defaults:  {resource-stickiness: 200, migration-threshold: 2, failure-timeout: 0s}
nodes:
  srv-lb01: {instance: i-0a1b, interface: eni-0a1b, attributes: {zone: a}}
  srv-lb02: {instance: i-0b2c, interface: eni-0b2c}
groups:
  front:
    resources:
      eip:   {type: elastic-ip, allocation: eipalloc-01}
      httpd: {type: systemd, unit: httpd, stop-timeout: 3s, monitor: {http: "http://127.0.0.1/server-status", interval: 5s, timeout: 3s, on-fail: restart}}
  back:
    resources:
      worker: {type: systemd, unit: "worker@1.service", stop-timeout: 2s}
constraints:
  - {type: location, group: front, node: srv-lb01, score: 50}
  - {type: location, group: front, rule: "not defined ping or ping < 1000", score: -INFINITY}
  - {type: colocation, group: front, with: back, score: INFINITY}
  - {type: order, first: back, then: front}
probes:
  ping: {type: ping, hosts: [192.168.0.1], multiplier: 1000, dampen: 5s, interval: 10s}
alerts: {topic: "arn:aws:sns:eu-central-1:123456789012:ops"}

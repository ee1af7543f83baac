# One group on two machines: an address, a web server that the beacon runs itself, and a unit.
cluster: web
heartbeat: {interval: 500ms, timeout: 7s}
self-fencing: {after: 3s, do: stop}
fence: none
limits: {max-moves: 100, window: 1h}
defaults: {resource-stickiness: 200, migration-threshold: 2, failure-timeout: 0s}
nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}
groups:
  front:
    resources:
      vip: {type: private-ip, address: 10.0.1.100, prefix: 24}
      web:
        type: process
        command: [/usr/sbin/nginx, -c, /srv/web.conf]
        start-timeout: 3s
        stop-timeout: 1s
        monitor:
          - {http: "http://127.0.0.1/", interval: 500ms, timeout: 1s, fall: 1}
          - {process: {pid-file: /srv/web.pid, name: nginx}, interval: 500ms, timeout: 1s}
      admin:
        type: systemd
        unit: admin
        start-timeout: 3s
        stop-timeout: 1s
        monitor: {interval: 500ms, timeout: 1s}
constraints:
  - {type: location, group: front, rule: "not defined gateway or gateway < 1000", score: -INFINITY}
probes:
  gateway:
    {type: ping, hosts: [10.0.1.1], multiplier: 1000, attempts: 2, dampen: 1s, interval: 1s, timeout: 800ms}

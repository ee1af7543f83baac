# One group on two machines: an address, a web server that the beacon runs itself, and one more that
# is a unit of (what stands in for) systemd. Everything under /mnt is the machine's own.
cluster: netns
beat: {interval: 500ms, timeout: 5s}
isolation: {after: 1500ms, do: stop}
fence: none
limits: {max-moves: 100, window: 1h}
defaults: {resource-stickiness: 200, migration-threshold: 2, failure-timeout: 0s}
nodes:
  node-a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
  node-b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}
groups:
  front:
    resources:
      vip: {type: private-ip, address: 10.77.1.100, prefix: 24}
      web:
        type: process
        command: [/usr/sbin/nginx, -c, /mnt/web.conf, -e, /mnt/web.log, -g, "daemon off;"]
        start-timeout: 3s
        stop-timeout: 1s
        monitor:
          - {http: "http://127.0.0.1/", interval: 500ms, timeout: 1s, fall: 1}
          - {process: {pid-file: /mnt/web.pid, name: nginx}, interval: 500ms, timeout: 1s}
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
    {type: ping, hosts: [10.77.1.1], multiplier: 1000, attempts: 2, dampen: 1s, interval: 1s, timeout: 800ms}

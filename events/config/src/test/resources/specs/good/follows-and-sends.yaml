cluster: db
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  1st:
    follows: {command: [/usr/local/bin/is-primary], interval: 2s, timeout: 1s}
    resources:
      address: {type: private-ip, address: 10.0.0.50, prefix: 24, source: true}
constraints:
  - {type: location, group: 1st, node: b, score: -INFINITY}

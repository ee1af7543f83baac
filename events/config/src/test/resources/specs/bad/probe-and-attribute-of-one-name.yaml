# expect 4:3: node 'a' has a fixed attribute 'ping', which a probe publishes; rename one of them
cluster: web
nodes:
  a: {attributes: {ping: 1}}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
probes:
  ping: {type: ping, hosts: [h]}

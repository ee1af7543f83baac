# expect 9:48: 'gateway' is not an endpoint; host:port, or a port alone for this machine, from 1 to 65535
cluster: web
nodes: {a: {}, b: {}}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
probes:
  reach: {type: tcp, multiplier: 1, endpoints: [gateway]}

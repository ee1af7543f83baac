# expect 4:7: a link timeout of 1s is shorter than four link intervals; to tolerate a lost datagram, use at least 1200ms
cluster: web
nodes: {a: {}, b: {}}
link: {interval: 300ms}
self-fencing: {after: 4s, do: stop}
groups:
  front:
    resources:
      s: {type: process, command: [serve], stop-timeout: 1s}

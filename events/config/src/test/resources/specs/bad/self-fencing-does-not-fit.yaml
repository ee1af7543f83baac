# expect 7:15: a self-fenced node may still run group 'front' when another takes it: after 4s + 4s to stop it + 800ms (10 %) for drift = 8800ms, more than the heartbeat.timeout of 8s; a timeout of at least 8800ms, a shorter 'after', or shorter stop-timeouts
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
heartbeat: {interval: 1s, timeout: 8s}
self-fencing: {after: 4s, do: stop}
groups:
  front:
    resources:
      s: {type: process, command: [serve], stop-timeout: 3s}
      t: {type: process, command: [relay], stop-timeout: 1s}
      u: {type: external, monitor: {tcp: 80}}

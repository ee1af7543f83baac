# expect 10:15: a self-fenced node may still run group 'front' when another takes it: after 4s + 20s to stop it + 2400ms (10 %) for drift = 26400ms, more than the heartbeat.timeout of 8s; a timeout of at least 26400ms, a shorter 'after', or shorter stop-timeouts
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
self-fencing: {after: 4s, do: reboot}
heartbeat: {timeout: 8s}

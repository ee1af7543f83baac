# expect 7:15: self-fencing after 3s is shorter than two heartbeats, which are 2s apart; to tolerate one lost heartbeat, use at least 4s
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
heartbeat: {interval: 2s, timeout: 10s}
self-fencing: {after: 3s, do: stop}
groups:
  front:
    resources:
      s: {type: process, command: [serve], stop-timeout: 1s}

# expect 10:12: a timeout of 3s is shorter than two heartbeats, which are 2s apart; to tolerate one lost heartbeat, use at least 4s
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
heartbeat: {interval: 2s, timeout: 3s}

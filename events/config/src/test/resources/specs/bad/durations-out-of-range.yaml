# expect 13:23: 'interval' of heartbeat cannot be 50ms; from 100ms to 1m
# expect 13:38: 'timeout' of heartbeat cannot be 2h; from 100ms to 1h
# expect 14:18: 'window' of limits cannot be 500ms; from 1s to 30d
# expect 15:29: 'failure-timeout' of defaults cannot be 1000d; from 0s to 365d
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
heartbeat: {interval: 50ms, timeout: 2h}
limits: {window: 500ms}
defaults: {failure-timeout: 1000d}

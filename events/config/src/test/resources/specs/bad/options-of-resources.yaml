# expect 14:76: 'resource-stickiness' of elastic-ip 'eip' cannot be 'high'; a whole number from -1000000 to 1000000, INFINITY or -INFINITY
# expect 15:49: unknown key 'migration-threshold' in private-ip 'ip'; allowed: type, address, prefix, source, resource-stickiness, target-role, managed, critical
# expect 16:61: 'migration-threshold' of process 's' cannot be '-1'; a whole number from 0 to 1000000 or INFINITY
# expect 16:82: 'failure-timeout' of process 's' has no unit: 5; a whole number with its unit: ms, s, m, h or d, for example 500ms
# expect 17:61: 'target-role' of systemd 't' cannot be 'off'; allowed: started, stopped
# expect 17:75: 'managed' of systemd 't' cannot be 'maybe'; true or false
# expect 17:92: 'critical' of systemd 't' cannot be '1'; true or false
cluster: web
nodes:
  a: {interface: eni-1}
groups:
  front:
    resources:
      eip: {type: elastic-ip, allocation: eipalloc-1, resource-stickiness: high}
      ip: {type: private-ip, address: 10.0.0.7, migration-threshold: 2}
      s: {type: process, command: [s], migration-threshold: -1, failure-timeout: 5}
      t: {type: systemd, unit: t, monitor: {}, target-role: off, managed: maybe, critical: 1}

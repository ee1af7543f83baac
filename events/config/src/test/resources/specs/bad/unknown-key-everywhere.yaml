# expect 16:13: unknown key 'intervall' in heartbeat; did you mean 'interval'? (allowed: interval, timeout)
# expect 17:16: unknown key 'afer' in self-fencing; did you mean 'after'? (allowed: after, do)
# expect 18:10: unknown key 'max_moves' in limits; did you mean 'max-moves'? (allowed: max-moves, window, failback-delay)
# expect 19:12: unknown key 'stickiness' in defaults; did you mean 'resource-stickiness'? (allowed: resource-stickiness, migration-threshold, failure-timeout, start-failure-is-fatal, when-all-fail)
# expect 19:29: unknown key 'priority' in defaults; allowed: resource-stickiness, migration-threshold, failure-timeout, start-failure-is-fatal, when-all-fail
# expect 21:7: unknown key 'instanze' in node 'a'; did you mean 'instance'? (allowed: instance, interface, attributes)
# expect 21:22: unknown key 'interfaces' in node 'a'; did you mean 'interface'? (allowed: instance, interface, attributes)
# expect 24:5: unknown key 'target_role' in group 'front'; did you mean 'target-role'? (allowed: resource-stickiness, migration-threshold, failure-timeout, priority, target-role, managed, resources, overlap, outside-check, follows)
# expect 26:44: unknown key 'stopTimeout' in process 's'; did you mean 'stop-timeout'? (allowed: type, monitor, command, environment, directory, start-timeout, stop-timeout, runs, port, backup-check, resource-stickiness, migration-threshold, failure-timeout, target-role, managed, critical)
# expect 26:71: unknown key 'intervl' in monitor; did you mean 'interval'? (allowed: http, tcp, udp, dns, haproxy, process, command, interval, timeout, on-fail, start-delay, fall, retry-interval)
# expect 27:27: unknown key 'command' in external 't'; allowed: type, monitor, start-timeout, stop-timeout, runs, port, resource-stickiness, migration-threshold, failure-timeout, target-role, managed, critical
# expect 29:29: unknown key 'than' in order; did you mean 'then'? (allowed: type, first, then, mandatory, symmetrical)
# expect 31:22: unknown key 'host' in probe 'ping'; did you mean 'hosts'? (allowed: type, hosts, multiplier, interval, timeout, dampen, attempts)
# expect 32:10: unknown key 'topics' in alerts; did you mean 'topic'? (allowed: topic)
cluster: web
heartbeat: {intervall: 1s}
self-fencing: {afer: 4s}
limits: {max_moves: 3}
defaults: {stickiness: 100, priority: 3}
nodes:
  a: {instanze: i-1, interfaces: eni-1}
groups:
  front:
    target_role: started
    resources:
      s: {type: process, command: [serve], stopTimeout: 3s, monitor: {intervl: 3s}}
      t: {type: external, command: [x], monitor: {tcp: 80}}
constraints:
  - {type: order, first: s, than: t}
probes:
  ping: {type: ping, host: [h]}
alerts: {topics: []}

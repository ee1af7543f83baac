# expect 14:17: 'type' of resource 'a' cannot be 'elasticip'; did you mean 'elastic-ip'? (allowed: elastic-ip, route, private-ip, public-ip, process, systemd, ocf, command, external)
# expect 15:17: 'type' of resource 'b' cannot be 'service'; allowed: elastic-ip, route, private-ip, public-ip, process, systemd, ocf, command, external
# expect 16:17: 'type' of resource 'c' cannot be 'vip'; allowed: elastic-ip, route, private-ip, public-ip, process, systemd, ocf, command, external
# expect 18:12: 'type' of constraint cannot be 'colocated'; did you mean 'colocation'? (allowed: location, colocation, order)
# expect 19:5: constraint has no 'type'; 'type' is required
# expect 21:13: 'type' of probe 'p' cannot be 'rest'; allowed: ping, tcp, command, disk, load
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      a: {type: elasticip}
      b: {type: service}
      c: {type: vip}
constraints:
  - {type: colocated, group: front}
  - {}
probes:
  p: {type: rest}

cluster: c
heartbeat: {interval: 2s, timeout: 12s}
self-fencing: {after: 4s, do: stop}
fence: stop
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  # 0.1.0 leases this address. Since 0.2.0, the group is exempt from fencing and self-fencing.
  proxy:
    outside-check: {tcp: 80}
    resources:
      proxy-ip: {type: private-ip, address: 10.0.0.50, prefix: 24}
      haproxy: {type: systemd, unit: haproxy, runs: everywhere, monitor: {tcp: 80}}
  data:
    resources:
      data-ip: {type: private-ip, address: 10.0.0.51, prefix: 24}
      postgresql: {type: systemd, unit: postgresql, stop-timeout: 3s, monitor: {tcp: 5432}}
  foreign:
    resources:
      foreign-ip: {type: private-ip, address: 10.0.0.52}
      appliance: {type: external, monitor: {tcp: 8443}}
  batch:
    target-role: stopped
    resources:
      batch-ip: {type: private-ip, address: 10.0.0.53, prefix: 24}
      worker: {type: systemd, unit: worker, stop-timeout: 3s}
  # 0.2.0 refuses this group in a file, because its service does not stop.
  resolver:
    target-role: stopped
    resources:
      resolver-ip: {type: private-ip, address: 10.0.0.54, prefix: 24}
      unbound: {type: systemd, unit: unbound, runs: everywhere}
constraints:
  - {type: location, group: proxy, node: a, score: 50}
  - {type: location, group: data, node: a, score: 50}
  - {type: location, group: foreign, node: a, score: 50}

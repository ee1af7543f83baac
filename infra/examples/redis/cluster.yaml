# A floating private IP that follows Sentinel's master. Both nodes are in the subnet 10.0.1.0/24.
cluster: redis
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}

groups:
  writer:
    follows: {command: [/usr/lib/handoff-beacon/redis-is-primary]}
    resources:
      # Never add 'source: true'. Sentinel would then make the master a replica of itself.
      address: {type: private-ip, address: 10.0.1.50, prefix: 24}
